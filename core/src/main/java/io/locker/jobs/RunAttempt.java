package io.locker.jobs;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.Waiting;
import io.locker.internal.framework.OwnTransaction;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobWrite;
import io.locker.jobs.history.SideRequest;
import io.locker.jobs.history.TickCompletion;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to run a job if it is due, not paused and not running. It does not wait for the lock.
 *
 * <p>After {@link #claim}, the caller either {@linkplain #abandon abandons} the run, or begins it and later calls
 * {@link #workEnded} and {@link #finish}. Each step may run on another thread, if the caller orders them.
 *
 * <p>On a store, a short run takes six round trips, each of which needs the result of the one before: the check with
 * the read of the pause, the acquire, the claim with the read of the history, the start, the end, and the release with
 * the write that follows the run.
 *
 * <p>Sending the claim of the tick together with the start would save a round trip, but the history could then list a
 * run that never got its tick.
 */
public final class RunAttempt {

    /** What the attempt to claim a run has found. */
    public enum Outcome {
        /** The run belongs to this attempt, which holds the job's lock. */
        CLAIMED,
        /** The tick has been claimed before, or the interval has not passed. */
        NOT_DUE,
        /** The job is paused. */
        PAUSED,
        /** The job's lock is held. */
        BUSY,
        /** Slow requests have made it too late for the run. */
        EXPIRED
    }

    private final LockJob job;
    private final JobClient client;
    private final RunCondition condition;
    private final Supplier<Optional<JobSchedule>> schedule;
    private final OutageListener outages;
    private Optional<Supplier<TickCompletion>> completion = Optional.empty();
    private @Nullable Hold hold;
    private @Nullable JobExecution execution;
    private boolean begun;

    /** Creates an attempt, given what says when the job is due again. No I/O. */
    public RunAttempt(
            LockJob job, RunCondition condition, Supplier<Optional<JobSchedule>> schedule, OutageListener outages) {
        this.job = job;
        this.condition = condition;
        this.schedule = schedule;
        this.outages = outages;
        client = job.client();
    }

    /** Sets the write that follows the run, and returns this attempt. */
    public RunAttempt followedBy(Supplier<TickCompletion> write) {
        completion = Optional.of(write);
        return this;
    }

    /** Returns whether the work has begun. If not, a failure has not used the run up. */
    boolean hasBegun() {
        return begun;
    }

    /** Takes all steps on this thread. */
    <X extends Throwable> Outcome run(LockJob.Work<X> work) throws X, InterruptedException {
        Outcome outcome = claim(() -> false);
        if (outcome == Outcome.CLAIMED) {
            recordStart(() -> false);
            work.runAndThen(begin(), failure -> {
                workEnded(failure);
                finish();
                throwIfLost();
            });
        }
        return outcome;
    }

    /** Takes the job's lock and claims the run. Keeps neither unless it returns {@link Outcome#CLAIMED}. */
    public Outcome claim(BooleanSupplier hasExpired) throws InterruptedException {
        job.requireSupport();
        SideRequest<Boolean> paused =
                SideRequest.start(client, () -> job.currentPause().isPresent());
        try {
            // Before the lock, or an instance that only checks an old tick could make another skip a new one.
            if (!condition.isDue()) {
                return Outcome.NOT_DUE;
            }
            if (paused.await()) {
                return Outcome.PAUSED;
            }
        } finally {
            paused.drop();
        }
        if (condition.followsRivalClosely()) {
            client.prepareClaim(job.name());
        }
        AcquireOptions atOnce = job.options().waitAtMost(Duration.ZERO).waiting(Waiting.queue());
        Hold taken = client.lock(job.name()).tryAcquire(atOnce).orElse(null);
        if (taken == null) {
            return Outcome.BUSY;
        }
        hold = taken;
        client.logLossOf(taken, false);
        execution = new JobExecution(client, job.newRun(schedule), taken, outages);
        condition.lockAcquired(taken.token());
        Outcome outcome;
        try {
            execution().recorder().readAhead();
            outcome =
                    hasExpired.getAsBoolean() ? Outcome.EXPIRED : condition.claim() ? Outcome.CLAIMED : Outcome.NOT_DUE;
        } catch (Throwable failure) {
            abandon();
            throw failure;
        }
        if (outcome != Outcome.CLAIMED) {
            taken.close();
        }
        return outcome;
    }

    /** Gives up a run that will not begin, so that it is due again. Does not wait for the backend. */
    public void abandon() {
        condition.abandon();
        client.releaseInOutage(hold());
    }

    /** Records the start of a claimed run. Abandons the run and throws if its hold is lost, or if it is postponed. */
    public void recordStart(BooleanSupplier mayPostpone) {
        try {
            execution().recordStartOrWithdraw(mayPostpone);
        } catch (Throwable failure) {
            abandon();
            throw failure;
        }
    }

    /** Begins a run whose start is recorded, and returns its hold. No I/O. */
    public Hold begin() {
        begun = true;
        condition.workBegins();
        client.logLossOf(hold(), true);
        return hold();
    }

    /** Begins a run at once, and returns the step that records its start, which must precede the end. No I/O. */
    public Runnable beginUnrecorded() {
        begin();
        return execution().beginUnrecorded();
    }

    /** Returns the hold of a claimed run. */
    public Hold hold() {
        return Objects.requireNonNull(hold);
    }

    private JobExecution execution() {
        return Objects.requireNonNull(execution);
    }

    /** Notes how the work has ended. No I/O. */
    public void workEnded(@Nullable Throwable failure) {
        execution().workEnded(failure);
        client.logLossOf(hold(), !hold().isValid());
    }

    /** See {@link JobExecution#endingWith}. */
    public void endsWith(OwnTransaction transaction) {
        execution().endingWith(transaction);
    }

    /** Returns whether the last write of this run, or of another job, has failed, and a retry may succeed. */
    public boolean isInOutage() {
        return execution().isInOutage() || client.backlog().isInOutage();
    }

    /** Records the end unless an outage is known, and returns whether the backend answers. */
    public boolean tryRecordEnd() {
        if (!isInOutage()) {
            execution().recordEnd();
        }
        return !isInOutage();
    }

    /** Records the end, releases the lock, and sends what follows the run. Owes the writes that fail. */
    public void finish() {
        JobExecution ended = execution();
        Optional<TickCompletion> settlement = completion.map(Supplier::get);
        ended.recordEnd();
        if (hold().isValid()) {
            ended.attempt(condition::runEnded);
        }
        Optional<JobWrite> last = settlement.map(this::startBesideRelease);
        ended.release();
        ended.correctEnd();
        last.ifPresent(ended::sendAfterRun);
    }

    /** No other run can have written the job's records since this one, while it holds the lock. */
    private JobWrite startBesideRelease(TickCompletion write) {
        if (!execution().hasRecordedEnd() || isInOutage() || !hold().isValid()) {
            return write;
        }
        List<LockInfo> current = Stream.of(
                        condition.ticksJustWritten(), execution().recorder().justWritten())
                .flatMap(Optional::stream)
                .toList();
        return write.start(client, current);
    }

    /** Throws a {@link LockLostException} if a loss is known to have hit the work. No I/O. */
    public void throwIfLost() {
        execution().throwIfLost();
    }
}
