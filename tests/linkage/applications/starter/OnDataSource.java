package program;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.context.support.GenericApplicationContext;

/** Locks in the application's database. */
final class OnDataSource implements Standalone {
    @Override
    public void check() throws Exception {
        GenericApplicationContext context = new GenericApplicationContext();
        context.registerBean(DataSource.class, H2::create);
        try (context) {
            Contexts.start(context, Map.of("locker.use", "data-source"), Blocking.class);
            context.getBean(Blocking.class).check(context);
        }
    }
}
