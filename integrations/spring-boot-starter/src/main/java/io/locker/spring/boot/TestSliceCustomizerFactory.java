package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.spring.CurrentHolds;
import io.locker.spring.LeaderGuard;
import io.locker.spring.Locked;
import io.locker.spring.reactive.UnwrittenResponses;
import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.spring.wiring.LockingHandlerAdapter;
import io.locker.spring.wiring.TransactionLeaderGuard;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/**
 * Makes {@link Locked} work in test slices such as {@code @JdbcTest}, which switch auto-configuration off. The locks
 * are in memory unless the test has a {@link Locker} bean.
 */
final class TestSliceCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return new Customizer();
    }

    /** All instances are equal, so that Spring still caches test contexts. */
    private record Customizer() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            if (context instanceof GenericApplicationContext generic) {
                generic.getBeanFactory().registerSingleton(LockedPostProcessor.TEST_MARKER, this);
                // This runs after the test's configuration classes have registered their beans.
                generic.addBeanFactoryPostProcessor(beans -> addIfSlice(generic, beans));
            }
        }
    }

    /** No bean has an instance supplier, for which Spring's AOT engine could not generate code. */
    private static void addIfSlice(GenericApplicationContext context, ConfigurableListableBeanFactory beans) {
        Environment environment = context.getEnvironment();
        if (environment.getProperty(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY, Boolean.class, true)
                || !environment.getProperty("locker.enabled", Boolean.class, true)
                || has(beans, LockedPostProcessor.class)) {
            return;
        }
        context.registerBean(LockedPostProcessor.class);
        if (!has(beans, CurrentHolds.class)) {
            context.registerBean(CurrentHolds.class);
        }
        if (!has(beans, LeaderGuard.class)) {
            context.registerBean(TransactionLeaderGuard.class, guard -> guard.setLazyInit(true));
        }
        if (!has(beans, Locker.class)) {
            RootBeanDefinition locker = new RootBeanDefinition(TestSliceCustomizerFactory.class);
            locker.setFactoryMethodName("lockerInMemory");
            locker.setLazyInit(true);
            context.registerBeanDefinition(Locker.class.getName(), locker);
        }
        if (ClassUtils.isPresent(
                "org.springframework.web.servlet.config.annotation.WebMvcConfigurer", context.getClassLoader())) {
            context.registerBean(HoldParameters.MvcResolver.class);
            if (beans.containsBean("requestMappingHandlerAdapter")) {
                context.registerBean(LockingHandlerAdapter.class);
            }
        }
        if (ClassUtils.isPresent(
                "org.springframework.web.reactive.config.WebFluxConfigurer", context.getClassLoader())) {
            context.registerBean(HoldParameters.WebFluxResolver.class);
            context.registerBean(UnwrittenResponses.Filter.class, filter -> filter.setFallback(true));
        }
    }

    static Locker lockerInMemory() {
        return Locker.open("memory:");
    }

    private static boolean has(ListableBeanFactory beans, Class<?> type) {
        return beans.getBeanNamesForType(type, true, false).length > 0;
    }
}
