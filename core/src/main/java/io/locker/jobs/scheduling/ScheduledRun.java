package io.locker.jobs.scheduling;

import io.locker.api.CommittedDespiteLossException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.holding.RunningCalls.Call;
import io.locker.jobs.RunAttempt;
import io.locker.jobs.history.JobBacklog;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A run whose work has begun on an offer. Its owner calls {@link #end} once, on any thread. A shutdown waits until the
 * run is recorded.
 */
public final class ScheduledRun {
    private final RunAttempt attempt;
    private final Call call;
    private final JobBacklog backlog;
    private final Patience patience;
    private final CompletableFuture<?> startRecorded;

    /** Called at the end of the work, and returns what follows the records. */
    private final Supplier<Runnable> atEnd;

    /** How long the thread that ends the work waits for the records. */
    private enum Patience {
        UNTIL_SENT,
        UNTIL_FIRST_FAILURE,
        NONE
    }

    private ScheduledRun(
            RunAttempt attempt, Call call, JobBacklog backlog, Patience patience, Supplier<Runnable> atEnd) {
        this.attempt = attempt;
        this.call = call;
        this.backlog = backlog;
        this.patience = patience;
        this.atEnd = atEnd;
        if (patience == Patience.NONE) {
            startRecorded = CompletableFuture.runAsync(attempt.beginUnrecorded(), backlog.threads());
        } else {
            attempt.begin();
            startRecorded = CompletableFuture.allOf();
        }
    }

    /** Begins a run that has recorded its start on this thread. */
    static ScheduledRun begin(
            RunAttempt attempt, Call call, JobBacklog backlog, boolean sharesThread, Supplier<Runnable> atEnd) {
        return new ScheduledRun(
                attempt, call, backlog, sharesThread ? Patience.UNTIL_FIRST_FAILURE : Patience.UNTIL_SENT, atEnd);
    }

    /** Begins a run whose records are all written in the background. */
    static ScheduledRun beginUnrecorded(RunAttempt attempt, Call call, JobBacklog backlog, Supplier<Runnable> atEnd) {
        return new ScheduledRun(attempt, call, backlog, Patience.NONE, atEnd);
    }

    /** Returns the hold of the job's lock, which {@link #end} releases. */
    public Hold hold() {
        return attempt.hold();
    }

    /** Notes that the work goes on without the thread that began it. */
    public void detach() {
        call.detach();
    }

    /** Ends the run of an annotated method, whose transaction decides whether a loss fails it. */
    public void end(@Nullable Throwable failure, OwnTransaction transaction) {
        attempt.endsWith(transaction);
        end(failure);
    }

    /**
     * Records the end, and releases the lock. May block. The failure is null unless the work has thrown it.
     *
     * @throws LockLostException if a loss is known to have hit the work
     */
    public void end(@Nullable Throwable failure) {
        attempt.workEnded(failure);
        Runnable afterRecords = atEnd.get();
        boolean waits = switch (patience) {
            case UNTIL_SENT -> true;
            case UNTIL_FIRST_FAILURE -> attempt.tryRecordEnd();
            case NONE -> false;
        };
        if (waits) {
            finish(afterRecords);
            attempt.throwIfLost();
            return;
        }
        boolean thrown = true;
        try {
            attempt.throwIfLost();
            thrown = false;
        } finally {
            finishInBackground(afterRecords, thrown);
        }
    }

    private void finishInBackground(Runnable afterRecords, boolean lossIsReported) {
        call.detach();
        Runnable rest = () -> {
            finish(afterRecords);
            if (!lossIsReported) {
                warnIfLost();
            }
        };
        CompletableFuture<?> _ = startRecorded.whenCompleteAsync((done, failed) -> rest.run(), backlog.threads());
    }

    /** Reports a loss that only the release has discovered, after the scheduler's call has returned. */
    private void warnIfLost() {
        try {
            attempt.throwIfLost();
        } catch (LockLostException lost) {
            warnOf(lost.loss());
        } catch (CommittedDespiteLossException lost) {
            warnOf(lost.loss());
        }
    }

    private static void warnOf(Loss loss) {
        System.getLogger("io.locker.jobs")
                .log(
                        Level.WARNING,
                        "The job has lost its lock during its run. name=" + loss.name() + " reason=" + loss.reason());
    }

    private void finish(Runnable afterRecords) {
        try (call) {
            try {
                attempt.finish();
            } finally {
                afterRecords.run();
            }
        }
    }
}
