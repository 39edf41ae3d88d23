package io.locker.spring.boot;

import io.locker.spring.LeaderGuard;
import io.locker.spring.WhileLeader;
import io.locker.spring.wiring.Leaders;
import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.spring.wiring.TransactionLeaderGuard;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** The beans for {@link WhileLeader}. */
@Configuration(proxyBeanMethods = false)
final class LeaderConfiguration {

    @Bean
    Leaders lockerLeaders(ConfigurableApplicationContext context, LockedPostProcessor processor) {
        return new Leaders(context, processor);
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    LeaderGuard lockerLeaderGuard(ConfigurableApplicationContext context, LockedPostProcessor processor) {
        return new TransactionLeaderGuard(context.getBeanFactory(), processor);
    }
}
