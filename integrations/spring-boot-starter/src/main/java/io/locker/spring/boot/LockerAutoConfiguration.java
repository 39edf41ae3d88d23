package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockObserver;
import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import io.locker.spring.LockedPostProcessor;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Makes a {@link Locker} bean unless the application has one, and switches {@link Locked} on. */
@AutoConfiguration
@EnableConfigurationProperties(LockerProperties.class)
@Import({MetricsAndTracingConfiguration.class, ActuatorConfiguration.class})
public final class LockerAutoConfiguration {
    LockerAutoConfiguration() {}

    @Bean(LockerFactory.BEAN_NAME)
    @ConditionalOnMissingBean
    Locker locker(LockerProperties properties, Environment environment, ConfigurableListableBeanFactory beans) {
        LockerOptions options = properties.options(environment.getProperty("spring.application.name"));
        return new LockerFactory(properties, options, beans).open();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedPostProcessor lockedPostProcessor(ConfigurableListableBeanFactory beans, Environment environment) {
        return new LockedPostProcessor(beans, environment);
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
