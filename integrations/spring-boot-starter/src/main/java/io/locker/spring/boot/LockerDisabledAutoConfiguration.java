package io.locker.spring.boot;

import io.locker.spring.CurrentHolds;
import io.locker.spring.LeaderGuard;
import io.locker.spring.Locked;
import java.lang.System.Logger.Level;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Warns that {@code locker.enabled=false} lets {@link Locked} methods run without their locks. */
@AutoConfiguration
@ConditionalOnProperty(name = "locker.enabled", havingValue = "false")
@Import(HoldParameters.class)
public final class LockerDisabledAutoConfiguration {
    LockerDisabledAutoConfiguration() {}

    @Bean
    SmartInitializingSingleton lockerDisabledWarning() {
        return () -> System.getLogger(Locked.class.getName())
                .log(
                        Level.WARNING,
                        "@Locked methods run without their locks, because locker.enabled=false. @WhileLeader methods"
                                + " do not run.");
    }

    /** Lets beans that inject it start. It never has a hold. */
    @Bean
    CurrentHolds lockerCurrentHolds() {
        return new CurrentHolds();
    }

    /** Lets beans that inject it start. Like the guard of a locked method, it checks nothing. */
    @Bean
    @ConditionalOnMissingBean
    LeaderGuard lockerLeaderGuard() {
        return lead -> {};
    }
}
