package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockObserver;
import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import io.locker.spring.wiring.LockedPostProcessor;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Creates a {@link Locker} bean unless the application has one, and enables {@link Locked}. */
@AutoConfiguration
@EnableConfigurationProperties(LockerProperties.class)
@ConditionalOnProperty(name = "locker.enabled", matchIfMissing = true)
@ImportRuntimeHints(LockerRuntimeHints.class)
@Import({
    BootVersionCheck.class,
    MetricsAndTracingConfiguration.class,
    ActuatorConfiguration.class,
    HoldParameters.class,
    LeaderConfiguration.class,
    MvcLockingConfiguration.class,
    WebFluxLockingConfiguration.class
})
public final class LockerAutoConfiguration {
    LockerAutoConfiguration() {}

    /** Flyway refuses a schema that Locker has filled, and Locker may need a schema that a migration creates. */
    @Bean(LockerFactory.BEAN_NAME)
    @ConditionalOnMissingBean
    @Conditional(AfterMigrations.class)
    @DependsOnDatabaseInitialization
    Locker lockerAfterMigrations(
            LockerProperties properties, ConfigurableApplicationContext context, LockerLifecycle lifecycle) {
        return locker(properties, context, lifecycle);
    }

    @Bean(LockerFactory.BEAN_NAME)
    @ConditionalOnMissingBean
    Locker locker(LockerProperties properties, ConfigurableApplicationContext context, LockerLifecycle lifecycle) {
        LockerOptions options =
                properties.clientOptions(context.getEnvironment().getProperty("spring.application.name"));
        return new LockerFactory(properties, options, context.getBeanFactory(), lifecycle::isStopped)
                .open(context.getEnvironment());
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockerLifecycle lockerLifecycle(ConfigurableApplicationContext context) {
        return new LockerLifecycle(context);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor lockerEmptyProperties(Environment environment) {
        return new EnvironmentProperties(environment)::skippingEmpty;
    }

    /** Other backends do not wait, so that the migration itself can run under a lock. */
    static final class AfterMigrations implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            BindHandler handler =
                    new EnvironmentProperties(context.getEnvironment()).skippingEmpty(BindHandler.DEFAULT);
            LockerProperties properties = Binder.get(context.getEnvironment())
                    .bindOrCreate("locker", Bindable.of(LockerProperties.class), handler);
            return properties.afterMigrations()
                    && (properties.use() == LockerProperties.Connection.DATA_SOURCE
                            || properties.use() == LockerProperties.Connection.R2DBC
                            || String.valueOf(properties.at()).matches("(?is)\\s*(jdbc:|postgres|mysql|mariadb).*"));
        }
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedPostProcessor lockedPostProcessor(ConfigurableListableBeanFactory beans, Environment environment) {
        new EnvironmentProperties(environment).check();
        return new LockedPostProcessor(beans, environment);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static H2Files lockerH2Files(ConfigurableListableBeanFactory beans, Environment environment) {
        return new H2Files(beans, environment);
    }

    @Bean
    CurrentHolds lockerCurrentHolds() {
        return new CurrentHolds();
    }

    @Bean
    SmartInitializingSingleton lockerObserverRegistrar(List<Locker> lockers, ObjectProvider<LockObserver> observers) {
        return () -> observers.orderedStream().forEach(observer -> lockers.forEach(each -> each.addObserver(observer)));
    }

    /** An executor may wait for its tasks while it is destroyed. Those tasks keep their locks until then. */
    @Bean
    SmartInitializingSingleton lockerShutdownOrder(ConfigurableListableBeanFactory beans) {
        return () -> {
            for (String locker : beans.getBeanNamesForType(Locker.class, false, false)) {
                for (String executor : beans.getBeanNamesForType(Executor.class, false, false)) {
                    beans.registerDependentBean(locker, executor);
                }
            }
        };
    }
}
