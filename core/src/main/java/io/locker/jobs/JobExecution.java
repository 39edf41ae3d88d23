package io.locker.jobs;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.holding.LossCheck;
import io.locker.jobs.LockJob.Work;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs Java code under a job's lock, and records how it ended. A failure to record does not fail the run. Not
 * thread-safe.
 */
final class JobExecution {
    private static final Logger LOG = System.getLogger("io.locker.jobs");

    private final JobClient client;
    private final RecordedRun run;
    private final Hold hold;

    /** The failure of the last write, if a retry may succeed. */
    private @Nullable RuntimeException outage;

    JobExecution(JobClient client, RecordedRun run, Hold hold) {
        this.client = client;
        this.run = run;
        this.hold = hold;
    }

    /** Runs the work, and then the release, which may discover that the hold was lost during the work. */
    <X extends Throwable> void run(Work<X> work, Runnable release) throws X {
        recordStart();
        Work<X> checked = held -> {
            held.check();
            work.run(held);
        };
        complete(checked, release);
    }

    /**
     * Records the start of a claimed run. Takes the start back and throws if the hold is lost meanwhile, or if the
     * backend fails and the run may be postponed: work that begins in an outage would soon lose its hold.
     */
    void start(BooleanSupplier mayPostpone) {
        recordStart();
        try {
            if (outage != null && mayPostpone.getAsBoolean()) {
                throw outage;
            }
            hold.check();
        } catch (LockException e) {
            client.backlog().owe(hold.name(), run::withdrawStart);
            throw e;
        }
    }

    private void recordStart() {
        attempt(() -> run.recordStart(hold.token()).ifPresent(this::warnIfDead));
    }

    /** Runs the work and the release of a run whose start is recorded. */
    <X extends Throwable> void complete(Work<X> work, Runnable release) throws X {
        try {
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
        boolean recorded = attempt(end(known));
        release.run();
        Optional<Throwable> outcome = check.failureOf(null, failure);
        if (!recorded || !outcome.map(JobExecution::className).equals(known)) {
            sendOrOwe(end(outcome.map(JobExecution::className)));
        }
        if (outcome.orElse(null) instanceof LockLostException lost) {
            throw lost;
        }
    }

    /** The message is not recorded, because it may contain data that the readers of a history must not see. */
    private static String className(Throwable failure) {
        return failure.getClass().getName();
    }

    private JobWrite end(Optional<String> exception) {
        return () -> run.recordEnd(JobRun.Ending.EXITED, exception.isEmpty() ? 0 : 1, exception);
    }

    private void sendOrOwe(JobWrite write) {
        if (!attempt(write) && outage != null) {
            client.backlog().owe(hold.name(), write);
        }
    }

    /** Sends a write that follows the run. In an outage, the caller does not wait for yet another timeout. */
    void sendAfterRun(JobWrite write) {
        if (outage != null) {
            client.backlog().owe(hold.name(), write);
        } else {
            sendOrOwe(write);
        }
    }

    /** Writes even if the work has left the thread interrupted, and returns whether that succeeded. */
    boolean attempt(JobWrite write) {
        outage = null;
        try {
            return Uninterruptibly.until(client.time(), client.time().nanos(), unused -> {
                write.send();
                return true;
            });
        } catch (LockException | IllegalStateException failedOrClosed) {
            outage = JobBacklog.isTransient(failedOrClosed) ? failedOrClosed : null;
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
