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
 *       be reached, it throws, and is repeated for up to an hour, but not past the next tick.
 *   <li>A direct call passes null. It waits for the lock, runs, and uses up no tick.
 * </ul>
 *
 * <p>Transactions and a lost lock are treated as with {@link Locked}, and {@link CurrentHolds} returns the hold.
 *
 * <h2>Schedules</h2>
 *
 * <p>If the previous run still holds the lock when a tick comes, the call waits about 0.75 s for that run to end, and
 * then skips the tick. But if it finds within a minute that the previous run has died, it runs the tick late.
 *
 * <p>If a rolling deploy changes the schedule, the job runs at the ticks of both schedules until the old instances have
 * stopped.
 *
 * <p>The build fails if the method has both {@code every} and another schedule. With Quartz, the call after a misfire
 * stands for the latest tick, and runs only if that tick has not started.
 *
 * <p>When Locker retries a tick after an outage, or makes up for one with {@link #catchUp()}, the method runs on one of
 * Locker's threads. It has its interceptors and a request context there, but the scheduler fires no events for it.
 *
 * <p>If {@code skipExecutionIf} or {@code Scheduler.pause} suppresses a tick on all instances, the tick is reported as
 * missed. To skip a tick without that report, return early from the method, or {@linkplain DistributedJob#pause() pause
 * the job}.
 */
@Documented
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface LockedJob {

    /**
     * {@return the name of the job and of its lock, which may use getters of the bean as in {@code report/{tenant}}}
     */
    @Nonbinding
    String value();

    /** {@return whether the database {@linkplain Locked#guard() checks the fencing token} in the transaction} */
    @Nonbinding
    boolean guard() default false;

    /** {@return the name of the data source in which the guard checks; by default, the default or only one} */
    @Nonbinding
    String dataSource() default "";

    /** {@return the time after which the hold is lost; by default, unlimited} */
    @Nonbinding
    String maxHold() default "";

    /** {@return whether the loss of the hold interrupts the thread that runs the method} */
    @Nonbinding
    boolean interruptOnLoss() default true;

    /** {@return what a direct call does if the job is running: {@code THROW} after its wait, or {@code SKIP}} */
    @Nonbinding
    OnBusy onBusy() default OnBusy.THROW;

    /**
     * {@return how old a missed tick may be, such as {@code 6h}, for a starting instance to run it; by default, none is
     * made up} Only the latest tick of a {@code cron} schedule runs, and only if it was announced and not in a pause.
     */
    @Nonbinding
    String catchUp() default "";

    /**
     * {@return how long after a tick without a run the job is overdue} The default is half the time until the following
     * tick, or a whole interval of {@code every}, but at least a minute and at most an hour.
     *
     * <p>Once a run has succeeded, this value also limits the duration of a run. {@link io.locker.api.JobState} says
     * when a run that takes too long makes the job overdue.
     */
    @Nonbinding
    String overdueAfter() default "";
}
