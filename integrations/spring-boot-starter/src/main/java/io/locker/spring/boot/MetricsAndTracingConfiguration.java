package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.api.LockObserver;
import io.locker.micrometer.JobMetrics;
import io.locker.micrometer.LockMetrics;
import io.locker.micrometer.LockObservations;
import io.locker.spring.wiring.LockedPostProcessor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Metrics if the application has a meter registry, and spans if it has a tracer too. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
final class MetricsAndTracingConfiguration {

    /** Asks for the registry late: the auto-configurations that make it have other names in Boot 3 and 4. */
    @Bean
    @ConditionalOnMissingBean(LockMetrics.class)
    SmartInitializingSingleton lockerMetrics(List<Locker> lockers, ObjectProvider<MeterRegistry> registries) {
        return () -> registries.ifUnique(registry -> observe(lockers, new LockMetrics(registry)));
    }

    @Bean
    SmartInitializingSingleton lockerJobMetrics(
            List<LockedPostProcessor> processors,
            ObjectProvider<JobMetrics> own,
            ObjectProvider<MeterRegistry> registries) {
        return () -> registries.ifUnique(registry -> {
            JobMetrics metrics = own.getIfUnique(() -> new JobMetrics(registry));
            processors.forEach(processor -> processor.forEachJob(metrics::watch));
        });
    }

    @Bean
    @ConditionalOnClass(name = "io.micrometer.tracing.Tracer")
    @ConditionalOnMissingBean(LockObservations.class)
    SmartInitializingSingleton lockerTraces(List<Locker> lockers, ObjectProvider<ObservationRegistry> registries) {
        return () -> registries.ifUnique(registry -> observe(lockers, new LockObservations(registry)));
    }

    private static void observe(List<Locker> lockers, LockObserver observer) {
        lockers.forEach(locker -> locker.addObserver(observer));
    }
}
