package com.example.shop;

import io.locker.Locker;
import io.locker.shedlock.LockerLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.EnableAsync;

@SpringBootApplication
@EnableAsync
@EnableSchedulerLock(defaultLockAtMostFor = "1m")
public class Shop {

    @Bean
    LockProvider lockProvider(Locker locker) {
        return new LockerLockProvider(locker);
    }

    /** By reflection, only because this source is compiled with Spring Integration 6 and 7. */
    @Bean
    LockRegistry lockRegistry(Locker locker) throws ReflectiveOperationException {
        String name = SpringBootVersion.getVersion().startsWith("3.") ? "LockerLockRegistry6" : "LockerLockRegistry";
        return (LockRegistry) Class.forName("io.locker.springintegration." + name)
                .getConstructor(Locker.class, String.class)
                .newInstance(locker, "registry/");
    }

    @Bean
    LockRegistryLeaderInitiator leaderInitiator(LockRegistry registry) {
        return new LockRegistryLeaderInitiator(registry);
    }

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }
}
