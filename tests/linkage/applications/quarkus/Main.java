package program;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

/** Checks the styles that the application has. Its argument is their number. */
@QuarkusMain
public class Main implements QuarkusApplication {
    interface Style {
        void check() throws Exception;
    }

    @Inject
    Instance<Style> styles;

    @Override
    public int run(String... arguments) throws Exception {
        Expect.equal(Long.valueOf(arguments[0]), styles.stream().count());
        for (Style style : styles) {
            style.check();
        }
        return 0;
    }
}
