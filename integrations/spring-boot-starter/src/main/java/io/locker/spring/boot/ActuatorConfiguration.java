package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.LockException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The endpoint {@code locks} and the health indicator {@code locker}, whose interface differs in Boot 3 and 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration")
final class ActuatorConfiguration {
    private static final String HEALTH_ENABLED =
            "${management.health.locker.enabled:${management.health.defaults.enabled:true}}";

    @Bean
    @ConditionalOnAvailableEndpoint
    LocksEndpoint locksEndpoint(Locker locker) {
        return new LocksEndpoint(locker);
    }

    /** Looks at a lock without taking it, and returns the details of the health. They say why that failed. */
    private static Map<String, Object> probe(Locker locker, DistributedLock lock) {
        Map<String, Object> details = new LinkedHashMap<>();
        try {
            lock.inspect();
        } catch (LockException | IllegalStateException e) {
            details.put("error", e.toString());
        }
        CandidateDetails.addTo(details, locker, "");
        return details;
    }

    /** A failing leader leaves the instance up, because it may serve requests well, and a restart rarely helps. */
    private static String statusOf(Map<String, Object> details) {
        return details.containsKey("error") ? "DOWN" : "UP";
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static final class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "lockerHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator lockerHealthIndicator(
                Locker locker, LockerProperties properties) {
            DistributedLock lock = locker.lock(properties.healthLock());
            return () -> {
                Map<String, Object> details = probe(locker, lock);
                return org.springframework.boot.actuate.health.Health.status(statusOf(details))
                        .withDetails(details)
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static final class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = "lockerHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator lockerHealthIndicator(
                Locker locker, LockerProperties properties) {
            DistributedLock lock = locker.lock(properties.healthLock());
            return () -> {
                Map<String, Object> details = probe(locker, lock);
                return org.springframework.boot.health.contributor.Health.status(statusOf(details))
                        .withDetails(details)
                        .build();
            };
        }
    }
}
