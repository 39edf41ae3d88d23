package program;

import java.nio.file.Files;
import java.util.Map;
import org.springframework.context.support.GenericApplicationContext;

/** Locks in a directory, as in the project of the first steps. */
final class OnFile implements Standalone {
    @Override
    public void check() throws Exception {
        Map<String, String> properties = Map.of("locker.at", "file:" + Files.createTempDirectory("locks"));
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            Contexts.start(context, properties, Blocking.class);
            context.getBean(Blocking.class).check(context);
        }
    }
}
