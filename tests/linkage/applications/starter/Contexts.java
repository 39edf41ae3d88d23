package program;

import io.locker.spring.boot.LockerAutoConfiguration;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Starts contexts that have the starter's auto-configuration, and none of Boot's. */
final class Contexts {
    private Contexts() {}

    @ImportAutoConfiguration(LockerAutoConfiguration.class)
    static final class Starter {}

    static GenericApplicationContext start(Class<?>... configurations) {
        return start(new GenericApplicationContext(), Map.of("locker.at", "memory:"), configurations);
    }

    static <C extends GenericApplicationContext> C start(C context, Map<String, ?> properties, Class<?>... classes) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "locker.lease", "10m",
                "locker.request-timeout", "1m",
                "management.endpoints.web.exposure.include", "locks"));
        all.putAll(properties);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("program", all));
        AnnotatedBeanDefinitionReader reader = new AnnotatedBeanDefinitionReader(context);
        reader.register(classes);
        reader.register(Starter.class);
        context.refresh();
        return context;
    }
}
