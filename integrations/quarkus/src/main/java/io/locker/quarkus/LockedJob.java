package io.locker.quarkus;

import io.locker.api.DistributedJob;
import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a {@code @Scheduled} method in only one instance of the application, and records its runs as those of a
 * {@link DistributedJob}. The method must return {@code void}, and have a {@code ScheduledExecution} parameter, through
 * which the scheduler passes the tick.
 *
 * <ul>
 *   <li>With {@code cron}, each tick starts at most once, even if the clocks differ or the run fails.
 *   <li>With {@code every}, one instance keeps the interval. If it stops, another takes over within two intervals.
 *   <li>Runs never overlap. A scheduled call that finds the job running or done returns at once. If the backend cannot
 *       be reached, it throws.
 *   <li>A direct call passes null. It waits for the lock, runs, and uses up no tick.
 * </ul>
 *
 * <p>Transactions and a lost lock are treated as with {@link Locked}, and {@link CurrentHolds} returns the hold.
 */
@Documented
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface LockedJob {

    /** {@return the name of the job and of its lock} */
    @Nonbinding
    String value();

    /** {@return the time after which the hold is lost; by default, unlimited} */
    @Nonbinding
    String maxHold() default "";
}
