package io.locker.jobs;

import io.locker.api.CommittedDespiteLossException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.work.WorkRunner.Verdict;
import io.locker.jobs.LockJob.Work;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobHistoryStore;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobWrite;
import io.locker.jobs.history.RecordedRun;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records a run of Java code under a job's lock. A failure to record does not fail the run.
 *
 * <p>The steps are: record the start, {@link #workEnded}, {@link #recordEnd}, release, and {@link #correctEnd}. The end
 * precedes the release, because readers regard a start without a grant as dead. The caller orders the steps that write.
 */
public final class JobExecution {
    private static final Logger LOG = System.getLogger("io.locker.jobs");

    /** After an outage, another client has sent the end of its run within this time. */
    private static final Duration TIME_TO_RECORD = Duration.ofSeconds(15);

    private final JobClient client;
    private final RecordedRun run;
    private final Hold hold;
    private final OutageListener outages;
    private OwnTransaction transaction = new OwnTransaction();
    private @Nullable Ending ending;

    /** The exception that the history shows for this run, or null if the end is not recorded. */
    private @Nullable RecordedEnd recorded;

    /** The failure of the last write, if a retry may succeed. */
    private @Nullable RuntimeException outage;

    private boolean warned;

    private record Ending(
            Verdict verdict,
            OwnTransaction transaction,
            @Nullable Throwable failure) {
        Optional<Throwable> outcome() {
            return transaction.failureOf(verdict, null, failure);
        }

        /** The message is not recorded, because it may contain data that the readers of a history must not see. */
        RecordedEnd toRecord() {
            return new RecordedEnd(
                    outcome().map(thrown -> unwrapped(thrown).getClass().getName()));
        }

        /** Skips the exceptions that only carry a failure from another thread, or out of a reflective call. */
        private static Throwable unwrapped(Throwable thrown) {
            boolean isWrapper = thrown instanceof CompletionException
                    || thrown instanceof ExecutionException
                    || thrown instanceof InvocationTargetException
                    || thrown instanceof UndeclaredThrowableException;
            Throwable cause = thrown.getCause();
            return isWrapper && cause != null ? unwrapped(cause) : thrown;
        }
    }

    private record RecordedEnd(Optional<String> exception) {}

    JobExecution(JobClient client, RecordedRun run, Hold hold, OutageListener outages) {
        this.client = client;
        this.run = run;
        this.hold = hold;
        this.outages = outages;
    }

    /** Lets the transaction of an annotated method decide whether a loss fails the run. */
    public JobExecution endingWith(OwnTransaction own) {
        transaction = own;
        return this;
    }

    /** Runs work under a hold that outlasts the run. */
    public <X extends Throwable> void run(Work<X> work) throws X {
        run(work, () -> {});
    }

    /** Runs the work, and then the release, which may discover that the hold was lost during the work. */
    <X extends Throwable> void runAndRelease(Work<X> work) throws X {
        Work<X> watched = held -> work.runAndThen(held, failure -> client.logLossOf(hold, !hold.isValid()));
        run(watched, hold::close);
    }

    private <X extends Throwable> void run(Work<X> work, Runnable release) throws X {
        recordStart();
        Work<X> checked = held -> {
            held.check();
            work.run(held);
        };
        checked.runAndThen(hold, failure -> finish(failure, release));
    }

    /** Takes all steps that follow the work, and throws a {@link LockLostException} if a loss has hit it. */
    public void finish(@Nullable Throwable failure, Runnable release) {
        workEnded(failure);
        recordEnd();
        release.run();
        correctEnd();
        throwIfLost();
    }

    /** Records the start, before the work. */
    public void recordStart() {
        attempt(() -> run.recordStart(hold.token()).ifPresent(this::warnIfDead));
    }

    /**
     * Records the start of a claimed run. Takes the start back and throws if the hold is lost meanwhile, or if the
     * backend fails and the run may be postponed: work that begins in an outage would soon lose its hold.
     */
    void recordStartOrWithdraw(BooleanSupplier mayPostpone) {
        RuntimeException failure = send(() -> run.recordStart(hold.token()).ifPresent(this::warnIfDead));
        try {
            if (outage != null && mayPostpone.getAsBoolean()) {
                throw outage;
            }
            hold.check();
        } catch (LockException e) {
            client.backlog().outlive(hold.name(), hold.token());
            client.backlog().owe(hold.name(), run::withdrawStart);
            throw e;
        }
        report(failure);
    }

    /** Notes that the work begins at once, and returns the step that records its start. No I/O. */
    Runnable beginUnrecorded() {
        run.workBegins(hold.token());
        return () -> attempt(() -> run.recordStartAfterwards().ifPresent(this::warnIfDead));
    }

    /** A job that runs often is in the state of a dead run too briefly for monitoring to see it. */
    private void warnIfDead(JobRun previous) {
        JobBacklog backlog = client.backlog();
        if (previous.ending() != JobRun.Ending.DIED || backlog.hasOutlived(hold.name(), previous.token())) {
            return;
        }
        if (backlog.hasFailedRecently()) {
            backlog.later(TIME_TO_RECORD, () -> backlog.retry(hold.name(), () -> warnIfStillDead(previous), () -> {}));
        } else {
            warnOfDeath(previous);
        }
    }

    private void warnIfStillDead(JobRun previous) {
        new JobHistoryStore(client, hold.name())
                .readRuns().runs().stream()
                        .filter(each -> each.isRunOf(previous.holder(), previous.token())
                                && each.ending() == JobRun.Ending.DIED)
                        .forEach(this::warnOfDeath);
    }

    private void warnOfDeath(JobRun previous) {
        LOG.log(
                Level.WARNING,
                "The job's previous run has died, and may not have finished its work. name=" + hold.name()
                        + " holder=" + previous.holder() + " startedAt="
                        + previous.timing().startedAt());
    }

    /** Notes how the work has ended. No I/O. */
    void workEnded(@Nullable Throwable failure) {
        run.workEnded();
        ending = new Ending(Verdict.atEndOfWork(List.of(hold)), transaction, failure);
        client.backlog().outlive(hold.name(), hold.token());
    }

    /** Records the end, unless it is recorded. */
    void recordEnd() {
        RecordedEnd outcome = Objects.requireNonNull(ending).toRecord();
        if (recorded == null && attempt(end(outcome))) {
            recorded = outcome;
        }
    }

    /** Returns whether the history has the end of the work. */
    boolean hasRecordedEnd() {
        return recorded != null;
    }

    /** Returns the recorder of the run. */
    RecordedRun recorder() {
        return run;
    }

    /** Releases the lock. The client repeats a release that fails. */
    void release() {
        if (outage != null || client.backlog().isInOutage()) {
            client.releaseInOutage(hold);
        } else {
            send(hold::release);
        }
    }

    /** Sees to it that the history shows the end, with any loss that the release has discovered. */
    void correctEnd() {
        RecordedEnd outcome = Objects.requireNonNull(ending).toRecord();
        if (!outcome.equals(recorded) && !attempt(end(outcome)) && outage != null) {
            client.backlog().owe(hold.name(), () -> {
                end(outcome).send();
                outages.recordArrived();
            });
        } else if (outage == null) {
            outages.recordArrived();
        }
    }

    /** Throws if a loss is known to have hit the work. No I/O. */
    void throwIfLost() {
        Throwable outcome = Objects.requireNonNull(ending).outcome().orElse(null);
        if (outcome instanceof LockLostException || outcome instanceof CommittedDespiteLossException) {
            throw (LockException) outcome;
        }
    }

    private JobWrite end(RecordedEnd outcome) {
        return () -> run.recordEnd(JobRun.Ending.EXITED, outcome.exception.isEmpty() ? 0 : 1, outcome.exception);
    }

    /** Returns whether the last write has failed, and a retry may succeed. */
    boolean isInOutage() {
        return outage != null;
    }

    /** Sends a write that follows the run. In an outage, the caller does not wait for yet another timeout. */
    void sendAfterRun(JobWrite write) {
        if (outage != null || client.backlog().isInOutage() || (!attempt(write) && outage != null)) {
            client.backlog().owe(hold.name(), write);
        }
    }

    /** Sends a write, reports its failure, and returns whether it has succeeded. */
    boolean attempt(JobWrite write) {
        RuntimeException failure = send(write);
        report(failure);
        return failure == null;
    }

    /** Writes even if the work has left the thread interrupted, and returns the failure. */
    private @Nullable RuntimeException send(JobWrite write) {
        outage = null;
        try {
            Uninterruptibly.until(client.time(), client.time().nanos(), time -> {
                write.send();
                return true;
            });
            return null;
        } catch (LockException | IllegalStateException failedOrClosed) {
            if (JobBacklog.isTransient(failedOrClosed)) {
                outage = failedOrClosed;
                client.backlog().backendFailed();
            }
            return failedOrClosed;
        }
    }

    private void report(@Nullable RuntimeException failure) {
        if (failure != null && (outage == null || !outages.recordDelayed(failure))) {
            warn(failure);
        }
    }

    /** Logs the first failure of the run's writes. */
    void warn(RuntimeException failure) {
        if (!warned) {
            warned = true;
            LOG.log(
                    Level.WARNING,
                    "Cannot record the run of a job. name=" + hold.name() + " reason=" + failure.getMessage());
        }
    }
}
