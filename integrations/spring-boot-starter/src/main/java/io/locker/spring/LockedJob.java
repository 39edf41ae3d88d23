package io.locker.spring;

import io.locker.api.DistributedJob;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs a {@link Scheduled} method in only one instance of the application, and records its runs as those of a
 * {@link DistributedJob}.
 *
 * <ul>
 *   <li>With {@code cron}, each tick starts at most once, even if the clocks differ or the run fails.
 *   <li>With {@code fixedRate} or {@code fixedDelay}, all instances together keep the interval.
 *   <li>Runs never overlap. A scheduled call that finds the job running or done returns at once. If the backend cannot
 *       be reached, the scheduler's error handler gets one exception for the outage, and the call is repeated for up to
 *       an hour, but not past the next tick.
 *   <li>Any other call through the bean's proxy waits for the lock, runs, and uses up no tick. It also runs while the
 *       job is paused.
 * </ul>
 *
 * <p>Transactions and a lost lock are treated as with {@link Locked}, and {@link CurrentHolds} returns the hold. If the
 * method returns a {@code Mono}, a {@code Flux} or a {@code Flow}, or is a suspending function, each subscription
 * counts as a call, and the run lasts until its work has ended.
 *
 * <h2>Schedules</h2>
 *
 * <ul>
 *   <li>With {@code fixedRate}, one run starts in each interval. After a late start, the gap to the next run can be as
 *       short as half an interval. With {@code fixedDelay}, a run starts one interval after the last run ended.
 *   <li>If the previous run still holds the lock when a tick comes, the call waits about 0.75 s for that run to end,
 *       and then skips the tick. But if it finds within a minute that the previous run has died, it runs the tick late.
 *   <li>All attempts of {@code @Retryable} count as one run.
 *   <li>If a rolling deploy changes the schedule, the job runs at the ticks of both schedules until the old instances
 *       have stopped.
 *   <li>If the schedule is disabled with {@code cron = "-"}, each call is a direct call, and runs. To let another
 *       scheduler trigger the job once for all instances, pass its tick to {@code DistributedJob.runOnceFor}.
 *   <li>A reactive or suspending run occupies a thread of the scheduler only with {@code fixedDelay}. It is cancelled
 *       if the lock is lost, but not at a shutdown.
 * </ul>
 *
 * <h2>Methods that are refused</h2>
 *
 * <p>The application does not start if the method:
 *
 * <ul>
 *   <li>has no {@code @Scheduled}, has a schedule with only an {@code initialDelay}, or has more than one fixed rate or
 *       delay;
 *   <li>has a random placeholder in its cron, zone, rate or delay, directly or through a property, because each
 *       instance would have its own schedule. An initial delay may be random;
 *   <li>is {@code @Async}, or returns a future;
 *   <li>is also {@code @Locked}; or
 *   <li>has the same job name as another method.
 * </ul>
 */
@Documented
@Locked
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface LockedJob {

    /**
     * {@return the name of the job and of its lock, which may contain placeholders, and properties of the bean as in
     * {@code report/#{tenant}}}
     *
     * <p>The name in that example gives each bean its own job, named after its {@code getTenant()}. From the moment
     * that the bean is initialized, the getter must always return the same value, on all instances. That also applies
     * to a bean in {@code @RefreshScope}.
     */
    @AliasFor(annotation = Locked.class)
    String value();

    /** {@return whether the database checks the fencing token at the start of the method's JPA or JDBC transaction} */
    @AliasFor(annotation = Locked.class)
    boolean guard() default false;

    /** {@return whether the loss of the hold interrupts the thread that runs the method} */
    @AliasFor(annotation = Locked.class)
    boolean interruptOnLoss() default true;

    /** {@return the time after which the hold is lost; by default, unlimited} */
    @AliasFor(annotation = Locked.class)
    String maxHold() default "";

    /** {@return how long a direct call waits for the lock; by default {@code locker.wait-time}} */
    @AliasFor(annotation = Locked.class)
    String waitTime() default "";

    /** {@return what a direct call does if the job is running: {@code THROW} after its wait, or {@code SKIP}} */
    @AliasFor(annotation = Locked.class)
    OnBusy onBusy() default OnBusy.THROW;

    /**
     * {@return how old a missed tick may be, such as {@code 6h}, for a starting instance to run it; by default, none is
     * made up} Only the latest tick of a {@code cron} schedule runs, and only if it was announced and not in a pause.
     */
    String catchUp() default "";

    /**
     * {@return how long after a tick without a run the job is overdue} The default is half the time until the following
     * tick, but at least a minute and at most an hour.
     *
     * <p>Once a run has succeeded, this value also limits the duration of a run. {@link io.locker.api.JobState} says
     * when a run that takes too long makes the job overdue.
     */
    String overdueAfter() default "";
}
