package io.locker.jobs;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.holding.LossCheck;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs Java code under a job's lock, and records how it ended. A failure to record is only logged. Not thread-safe. */
final class JobExecution {
    private static final Logger LOG = System.getLogger("io.locker.jobs");

    private final JobClient client;
    private final RecordedRun run;
    private final Hold hold;

    /** A write to a record of the job. */
    interface Write {
        void send() throws InterruptedException;
    }

    JobExecution(JobClient client, RecordedRun run, Hold hold) {
        this.client = client;
        this.run = run;
        this.hold = hold;
    }

    /** Runs the work, and then the release, which may discover that the hold was lost during the work. */
    <X extends Throwable> void run(LockJob.Work<X> work, Runnable release) throws X {
        attempt(() -> run.recordStart(hold.token()).ifPresent(this::warnIfDead));
        try {
            hold.check();
            work.run(hold);
        } catch (Throwable failure) {
            finish(failure, release);
            throw failure;
        }
        finish(null, release);
    }

    /** A job that runs often is in the state of a dead run too briefly for monitoring to see it. */
    private void warnIfDead(JobRun previous) {
        if (previous.ending() == JobRun.Ending.DIED) {
            LOG.log(
                    Level.WARNING,
                    "The job's previous run has died, and may not have finished its work. name=" + hold.name()
                            + " holder=" + previous.holder() + " startedAt="
                            + previous.timing().startedAt());
        }
    }

    /** The end precedes the release, because readers regard a start without a grant as dead. */
    private void finish(@Nullable Throwable failure, Runnable release) {
        run.workEnded();
        LossCheck check = LossCheck.atEndOfWork(List.of(hold));
        Optional<String> known = check.failureOf(null, failure).map(JobExecution::className);
        boolean recorded = recordEnd(known);
        release.run();
        Optional<Throwable> outcome = check.failureOf(null, failure);
        if (!recorded || !outcome.map(JobExecution::className).equals(known)) {
            recordEnd(outcome.map(JobExecution::className));
        }
        if (outcome.orElse(null) instanceof LockLostException lost) {
            throw lost;
        }
    }

    /** The message is not recorded, because it may contain data that the readers of a history must not see. */
    private static String className(Throwable failure) {
        return failure.getClass().getName();
    }

    private boolean recordEnd(Optional<String> exception) {
        return attempt(() -> run.recordEnd(JobRun.Ending.EXITED, exception.isEmpty() ? 0 : 1, exception));
    }

    /** Writes even if the work has left the thread interrupted, and returns whether that succeeded. */
    boolean attempt(Write write) {
        try {
            return Uninterruptibly.until(client.time(), client.time().nanos(), unused -> {
                write.send();
                return true;
            });
        } catch (LockException | IllegalStateException failedOrClosed) {
            warn(failedOrClosed);
            return false;
        }
    }

    void warn(RuntimeException failure) {
        LOG.log(
                Level.WARNING,
                "Cannot record the run of a job. name=" + hold.name() + " reason=" + failure.getMessage());
    }
}
