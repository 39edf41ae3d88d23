package io.locker.api;

import io.locker.api.DistributedLock.LockedAction;
import java.time.Duration;
import java.time.Instant;

/**
 * Work that several processes start, and that only one of them is to do. An instance only describes the job; it is
 * cheap, and need not be closed.
 *
 * <pre>{@code
 * locker.job("nightly-report").runOncePer(Duration.ofHours(20), hold -> reports.sendAll());
 * }</pre>
 *
 * <table class="striped">
 * <caption>Which method to choose</caption>
 * <tr><th scope="col">To</th><th scope="col">Call</th></tr>
 * <tr><td>succeed once in a period, and let the next caller retry a failure</td><td>{@link #runOncePer}</td></tr>
 * <tr><td>start at most once for each tick of a scheduler</td>
 *     <td>{@link #runOnceFor(Instant, Instant, DistributedLock.LockedAction) runOnceFor}</td></tr>
 * <tr><td>run out of turn, but never beside another run</td><td>{@link #runNow}</td></tr>
 * <tr><td>see whether the job has run</td><td>{@link #inspect}, {@link #inspectSchedule}</td></tr>
 * <tr><td>stop the job in all processes for a while</td><td>{@link #pause}, {@link #resume}</td></tr>
 * <tr><td>retire the job</td><td>{@link #forget}</td></tr>
 * </table>
 *
 * <p>In Spring Boot and Quarkus, annotate the scheduled method with {@code @LockedJob} instead.
 *
 * <p>The work runs on the calling thread, under the exclusive lock that has the job's name. It receives the
 * {@link Hold}, and must not release it. If the hold is lost, the work is interrupted, and the call throws a
 * {@link LockLostException}; the thread does not stay interrupted.
 *
 * <p>Each run is recorded in the backend, in the same history as those of {@code locker run}. A failure to record a run
 * is written to the logger {@code io.locker.jobs}, and does not fail the call. An open client keeps trying to record
 * the end for an hour.
 *
 * <p>On a backend that cannot keep a value with a free lock, all methods that run work throw a
 * {@link NotPermittedException}. All methods may be called from any thread.
 *
 * <h2>Records</h2>
 *
 * <p>The records of a job are the attached values of four further locks, which {@code locker ls} does not list:
 * {@code NAME~runs}, {@code NAME~ticks}, {@code NAME~interval} and {@code NAME~schedule}. On the lock server, the job's
 * user needs the same rights for them as for the job's own lock. Without those rights, {@code locker run --once-per}
 * adds no run to the history, and warns of that only with {@code --history} or {@code --overdue-after}.
 *
 * <p>The history has the last 10 runs and the last successful run. The last run that died also stays until it is an
 * hour old, so that monitoring has time to notice it. Skipped runs are not recorded. If a run throws, the history has
 * the class of the exception, but never its message. If a job no longer runs, its history expires 90 days after the job
 * has become overdue.
 *
 * <p>On a backend without a clock, the records never expire. There, the first command below deletes the time of the
 * last success, unless the job is paused. The second deletes all other records:
 *
 * <pre>{@code
 * locker run --once-per 1ms --no-history NAME -- sleep 1
 * locker jobs --forget NAME
 * }</pre>
 *
 * <h2>Ticks, periods and clocks</h2>
 *
 * <p>Ticks and periods are counted separately: after a job has run for a tick, {@link #runOncePer} still runs it.
 *
 * <p>The process whose clock is furthest ahead reaches each tick first, so it usually runs the job. If the clocks
 * differ by more than the time between two ticks, the ticks may run out of order. A tick that has run too early does
 * not run again at the right time. So if a clock has long been an hour ahead and is then corrected, the job does not
 * run for that hour, and becomes overdue. {@link #forget} lets it run again at once.
 *
 * <p>On {@code kubernetes:} and {@code dynamodb:}, the backend's clock is coarse, so a period lasts a few seconds
 * longer than it was set. On a backend without a clock, a run with a fixed rate or delay comes early if the job moves
 * to a machine whose clock is ahead.
 */
public interface DistributedJob {

    /** {@return the name of this job, and of its lock} */
    LockName name();

    /**
     * Returns a view of this job that acquires its lock with other options. No I/O.
     *
     * @param options the options; {@code runOnceFor} ignores those for waiting
     * @return the view
     */
    DistributedJob withOptions(AcquireOptions options);

    /**
     * Waits for the lock and runs the work, whenever the job last ran. The run uses up no period and no tick.
     *
     * @param work the work
     * @param <X> the checked exception of the work, if any
     * @throws X if the work throws it
     * @throws InterruptedException if interrupted while waiting; the work has not run
     * @throws LockLostException if the hold was lost before the work ended
     * @throws LockException if the backend failed or refused, or the wait timed out; the work has not run, and a retry
     *     is safe
     */
    <X extends Exception> void runNow(LockedAction<X> work) throws X, InterruptedException;

    /**
     * Waits for the lock, and runs the work unless a successful run of this kind started less than a period before this
     * call. If a run fails or dies, the next caller tries again. This is the rule of {@code locker run --once-per}, and
     * the two honor each other's successes. The success replaces any value that is attached to the lock. The job is
     * overdue after two periods without a run.
     *
     * <p>The period is measured back from this call, and not from the time when it gets the lock. For example, with a
     * period of an hour and a successful run from 03:00 to 05:00, a call at 03:30 skips the work, and a call at 04:30
     * runs it at 05:00. If the process dies after the work has ended, but before the success is recorded, the job runs
     * again. To rule that out, let the work record its own success, in a write that its token guards.
     *
     * @param period from 1 ms to ten years, by the backend's clock, or by the machines' wall clocks if it has none;
     *     choose it a little shorter than the interval of the calls
     * @param work the work
     * @param <X> the checked exception of the work, if any
     * @return true if the work ran in this call, and false if it was skipped
     * @throws X if the work throws it
     * @throws InterruptedException if interrupted while waiting; the work has not run
     * @throws LockLostException if the hold was lost before the work ended
     * @throws LockException if the backend failed or refused, or the wait timed out; the work has not run, and a retry
     *     is safe
     * @throws IllegalArgumentException if the period is out of range
     */
    <X extends Exception> boolean runOncePer(Duration period, LockedAction<X> work) throws X, InterruptedException;

    /**
     * Runs the work unless a run has already started for this tick, or the lock is held. A tick starts at most once,
     * even if its run fails or dies. Ticks are only compared with each other, and never with a clock. Old ticks are
     * remembered as ranges, so one that lies between two old ticks may be skipped although it never ran.
     *
     * <p>A call that throws before the work has begun does not use the tick up. This client can retry at once, and
     * others can as soon as this client has reached the backend again.
     *
     * <p>The tick is marked as started before the work is called. If the process dies or loses its connection between
     * those two steps, nobody runs the tick. The job then shows a missed tick, or a run that has died.
     *
     * <p>This method does not wait for another run to end. If the backend cannot tell whether the lock's holder is
     * alive, it waits for that holder's next heartbeat, and at most for its lease.
     *
     * @param tick the time for which the run was scheduled, which must be the same in all processes, to the millisecond
     * @param work the work
     * @param <X> the checked exception of the work, if any
     * @return true if the work ran in this call, and false if it was skipped
     * @throws X if the work throws it
     * @throws InterruptedException if interrupted while waiting; the work has not run
     * @throws LockLostException if the hold was lost before the work ended
     * @throws LockException if the backend failed or refused; the work has not run, and a retry is safe
     */
    <X extends Exception> boolean runOnceFor(Instant tick, LockedAction<X> work) throws X, InterruptedException;

    /**
     * Runs the work at most once for a tick, as the method without {@code nextTick} does, and records when the job is
     * due again. The job is overdue if the next run is late by half the time between the two ticks, but at least by a
     * minute and at most by an hour. The time counts from this call, however long the work takes.
     *
     * @param tick the time for which the run was scheduled
     * @param nextTick the following tick of the schedule
     * @param work the work
     * @param <X> the checked exception of the work, if any
     * @return true if the work ran in this call, and false if it was skipped
     * @throws X if the work throws it
     * @throws InterruptedException if interrupted while waiting; the work has not run
     * @throws LockLostException if the hold was lost before the work ended
     * @throws LockException if the backend failed or refused; the work has not run, and a retry is safe
     * @throws IllegalArgumentException if {@code nextTick} is not after {@code tick}
     */
    <X extends Exception> boolean runOnceFor(Instant tick, Instant nextTick, LockedAction<X> work)
            throws X, InterruptedException;

    /**
     * Reads the state and the history of this job, without taking a lock.
     *
     * @return the snapshot; its state is {@link JobState#UNKNOWN} if no run is recorded
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    JobInfo inspect();

    /**
     * Reads the next tick, the missed ticks and the pause of this job, without taking a lock.
     *
     * @return the snapshot
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    JobScheduleInfo inspectSchedule();

    /**
     * Pauses this job in all processes until {@link #resume} is called. {@code runOnceFor}, {@code runOncePer} and
     * scheduled calls then skip the work, and the job neither misses ticks nor becomes overdue. A run that is starting
     * or has started goes on, and {@link #runNow} still runs.
     *
     * <p>A paused job shows the state of its last run. A pause does not clear an earlier missed tick: after the pause,
     * the job is overdue again until its next run. On the lock server, a client that may not inspect the lock
     * {@code NAME~schedule} runs the job in spite of the pause.
     *
     * @return false if the job was already paused
     * @throws InterruptedException if interrupted while another client updates the records
     * @throws LockException if the backend failed or refused; the job may be paused, and a retry is safe
     */
    boolean pause() throws InterruptedException;

    /**
     * Ends the pause of this job. The ticks that fell into the pause are not made up.
     *
     * @return false if the job was not paused
     * @throws InterruptedException if interrupted while another client updates the records
     * @throws LockException if the backend failed or refused; the pause may have ended, and a retry is safe
     */
    boolean resume() throws InterruptedException;

    /**
     * Deletes the history of this job, its pause and the records of its ticks, so that a retired job does not become
     * overdue. A success of {@link #runOncePer} still counts until its period ends.
     *
     * @return whether the job had recorded runs
     * @throws InterruptedException if interrupted while another client updates the records
     * @throws LockException if the backend failed or refused; some records may remain, and a retry is safe
     */
    boolean forget() throws InterruptedException;
}
