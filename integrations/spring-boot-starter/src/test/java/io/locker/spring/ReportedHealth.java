package io.locker.spring;

import java.util.Map;
import org.springframework.context.ApplicationContext;

/**
 * What the application's only health indicator reports. Its types have another package in each major Boot.
 *
 * @param status the code of the status, such as {@code UP}
 * @param details the details, by their names
 */
public record ReportedHealth(String status, Map<?, ?> details) {

    /**
     * Asks the indicator.
     *
     * @param context the application
     * @return its answer
     */
    public static ReportedHealth of(ApplicationContext context) {
        Class<?> indicator = BootClass.firstOf(
                "org.springframework.boot.actuate.health.HealthIndicator",
                "org.springframework.boot.health.contributor.HealthIndicator");
        try {
            Object health = indicator.getMethod("health").invoke(context.getBean(indicator));
            return new ReportedHealth(
                    health.getClass().getMethod("getStatus").invoke(health).toString(),
                    (Map<?, ?>) health.getClass().getMethod("getDetails").invoke(health));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The health indicator cannot be asked.", e);
        }
    }
}
