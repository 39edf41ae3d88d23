package io.locker.benchmarks.features;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.spring.boot.LocksEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Calls the annotated methods of a bean, and the actuator's endpoint, in a context with Locker's starter. */
final class SpringCaller implements Caller {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final ManualScheduler scheduler = new ManualScheduler();
    private final SpringMethods methods;

    @EnableScheduling
    @EnableTransactionManagement
    private static final class Application {}

    SpringCaller(Setup setup) {
        Map<String, Object> properties = Map.of("locker.at", setup.address(), "job", setup.job() + 0);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("benchmark", properties));
        context.registerBean(HikariDataSource.class, () -> SqlConnections.pool(setup.database()));
        context.registerBean(
                DataSourceTransactionManager.class,
                () -> new DataSourceTransactionManager(context.getBean(DataSource.class)));
        context.registerBean(ManualScheduler.class, () -> scheduler);
        context.register(Application.class, LockerAutoConfiguration.class, LocksEndpoint.class, SpringMethods.class);
        context.refresh();
        methods = context.getBean(SpringMethods.class);
    }

    @Override
    public void perform(Call call) {
        switch (call.feature()) {
            case LOCK -> methods.lock(call.name());
            case SHARED -> methods.shared(call.name());
            case PERMIT -> methods.permit(call.name());
            case MULTI -> methods.multi(call.names());
            case TICK, SKIP -> {
                int before = methods.runs();
                scheduler.fire(call.tick());
                call.require(methods.runs() - before == (call.feature() == Feature.TICK ? 1 : 0));
            }
            case GUARD -> call.require(methods.write(call.names()) == call.size());
            case LIST -> call.require(count(call.name()) == call.size());
            default -> call.require(false);
        }
    }

    private int count(String prefix) {
        int count = 0;
        String after = null;
        do {
            Map<String, Object> page = context.getBean(LocksEndpoint.class).locks(prefix, after);
            count += ((List<?>) Objects.requireNonNull(page.get("locks"))).size();
            after = (String) page.get("next");
        } while (after != null);
        return count;
    }

    @Override
    public void close() {
        context.close();
    }
}
