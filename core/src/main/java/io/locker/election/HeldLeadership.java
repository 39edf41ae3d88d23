package io.locker.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Election;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import io.locker.api.LeadershipEnd.Reason;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.work.LossWatch;
import io.locker.internal.work.WorkRunner;
import io.locker.spi.TimeSource;
import io.locker.views.ManagedHold;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One time that a candidate leads. Its end is noticed by whoever comes first: the watch of its hold, somebody who asks,
 * or the candidate that gives up. The lock is released only when the body has ended.
 */
final class HeldLeadership implements Leadership {
    private final LockElection election;
    private final Hold hold;
    private final LeaderAttachmentWriter notes;
    private final TimeSource time;
    private final Object mutex = new Object();
    private final CompletableFuture<LeadershipEnd> told = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final WorkRunner runner;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable LeadershipEnd end;
    private volatile @Nullable Thread body;
    private volatile @Nullable String next;
    private volatile boolean othersWaited;

    @GuardedBy("mutex")
    private TimeSource.@Nullable Timer timer;

    @GuardedBy("mutex")
    private boolean over;

    HeldLeadership(LockElection election, Hold hold) {
        this.election = election;
        this.hold = hold;
        notes = new LeaderAttachmentWriter(hold);
        time = election.settings().time();
        runner = WorkRunner.ofEndlessWork(hold, this::lose);
    }

    /** Runs the body on this thread, and then lets the next one lead. */
    void run(Election.Body work) {
        @Nullable Throwable unexpected = null;
        try {
            notes.takeOver();
            body = Thread.currentThread();
            runner.run(() -> {
                if (end().isEmpty()) {
                    work.lead(this);
                }
                return true;
            });
        } catch (Throwable thrown) {
            noteFailure(thrown);
            unexpected = failure != null || !WorkRunner.signalsStop(thrown) ? thrown : null;
        }
        finish();
        if (unexpected != null) { // told last, as a log may be slow
            ElectionFailureLogger.warn(
                    "A leader failed. election=" + election.name() + " token=" + token(), unexpected);
        }
    }

    /** Leads without a thread. The future completes when the lead has ended and the lock is released. */
    CompletableFuture<?> runWithoutBody() {
        LossWatch watch = LossWatch.start(List.of(hold), this::lose, () -> false);
        whenEnded(watch::close);
        try {
            notes.takeOver();
        } catch (RuntimeException thrown) {
            noteFailure(thrown);
            if (failure != null) {
                resign();
                ElectionFailureLogger.warn(
                        "A leader failed. election=" + election.name() + " token=" + token(), thrown);
            }
        }
        return told.thenRunAsync(this::finish, election.runtime().candidates());
    }

    /** Counts an exception of the body as the failure of the lead, unless the lead had already ended. */
    void noteFailure(Throwable thrown) {
        if (end().isEmpty()) {
            failure = thrown;
        }
    }

    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Ends the lead on the body's thread, which is not interrupted from here on. */
    void endBody() {
        runner.endInterrupts();
        Thread.interrupted();
        if (end().isEmpty()) {
            resign();
        }
    }

    /** Runs an action that does not block when the lead has ended. */
    void whenEnded(Runnable action) {
        CompletableFuture<?> _ = told.thenRun(action);
    }

    /** Runs an action when the body has ended, and the request to release the lock is over. */
    void whenReleased(Runnable action) {
        CompletableFuture<?> _ = released.thenRun(action);
    }

    private void finish() {
        synchronized (mutex) {
            body = null;
            over = true;
            if (timer != null) {
                timer.cancel();
            }
        }
        Thread.interrupted(); // the body may have restored its interrupt
        if (end().isEmpty()) {
            resign();
        }
        try (hold) {
            notes.close(next);
        } finally {
            released.complete(true);
        }
    }

    private void lose(Loss loss) {
        end(new LeadershipEnd(Reason.LOST, Optional.of(loss)), null);
    }

    /** Ends the lead, and says whether this was the end. */
    boolean end(LeadershipEnd how, @Nullable String successor) {
        boolean isFirst = record(how, successor);
        how.loss().ifPresentOrElse(runner::stopFor, runner::stop);
        if (isFirst) {
            told.complete(how);
        }
        return isFirst;
    }

    private boolean record(LeadershipEnd how, @Nullable String successor) {
        synchronized (mutex) {
            if (end != null) {
                return false;
            }
            next = successor;
            end = how;
            if (!over && body != null) {
                timer = time.at(
                        time.nanos() + election.settings().lease().toNanos(),
                        () -> DaemonThreads.start("locker-election-log", this::warnOfRunningBody)); // a log may be slow
            }
            return true;
        }
    }

    private void warnOfRunningBody() {
        Thread still = body;
        if (still != null) {
            Throwable where = new Throwable("Current stack trace of the leader's body.");
            where.setStackTrace(still.getStackTrace());
            ElectionFailureLogger.warn(
                    "A leader's body is still running after its leadership ended; unless its lock is lost, nobody else"
                            + " leads until the body returns. election="
                            + election.name(),
                    where);
        }
    }

    @Override
    public FencingToken token() {
        return hold.token();
    }

    @Override
    public Hold hold() {
        return new ManagedHold(hold, this);
    }

    @Override
    public void publish(String value) {
        notes.publish(Objects.requireNonNull(value, "value"));
    }

    @Override
    public Optional<LeadershipEnd> end() {
        if (end == null) {
            try {
                hold.check();
            } catch (LockLostException e) {
                lose(e.loss());
            } catch (IllegalStateException released) {
                resign();
            }
        }
        return Optional.ofNullable(end);
    }

    @Override
    public LeadershipEnd awaitEnd() throws InterruptedException {
        try {
            LeadershipEnd how = told.get();
            forgetInterrupt();
            return how;
        } catch (InterruptedException e) {
            if (end == null || !Thread.currentThread().equals(body)) {
                throw e;
            }
            LeadershipEnd how = told.join();
            forgetInterrupt();
            return how;
        } catch (ExecutionException e) {
            throw new IllegalStateException("Internal error: the future of the leadership's end failed.", e);
        }
    }

    private void forgetInterrupt() {
        if (Thread.currentThread().equals(body)) {
            Thread.interrupted();
        }
    }

    @Override
    public void resign() {
        end(new LeadershipEnd(Reason.RESIGNED, Optional.empty()), null);
    }

    @Override
    public boolean handOver(String candidate) {
        Objects.requireNonNull(candidate, "candidate");
        if (end().isPresent()) {
            return false;
        }
        List<String> waiting = election.waiting();
        othersWaited = waiting.size() > 1;
        return waiting.contains(candidate) && end(new LeadershipEnd(Reason.HANDED_OVER, Optional.empty()), candidate);
    }

    /** Returns whether the lead was handed over while other candidates than the successor were waiting. */
    boolean wasHandedOverAmongOthers() {
        return next != null && othersWaited;
    }

    @Override
    public String toString() {
        return "Leadership[election=" + election.name() + " token=" + token() + " end=" + end + "]";
    }
}
