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
import io.locker.internal.failure.Causes;
import io.locker.spi.TimeSource;
import io.locker.views.ManagedHold;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One time that a candidate leads. Its end is noticed by whoever comes first: a timer that compares the clock with the
 * deadline of the hold, the signal of loss, somebody who asks, or the candidate that gives up.
 */
final class HeldLeadership implements Leadership {
    private static final long MILLI = 1_000_000L;

    private final LockElection election;
    private final Hold hold;
    private final LeaderAttachmentWriter notes;
    private final TimeSource time;
    private final ReentrantLock mutex = new ReentrantLock();
    private final CompletableFuture<LeadershipEnd> told = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final BooleanSupplier keepsLockForBody;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable LeadershipEnd end;
    private volatile @Nullable Thread body;
    private volatile @Nullable String next;
    private volatile boolean othersWaited;

    @GuardedBy("mutex")
    private TimeSource.@Nullable Timer timer;

    @GuardedBy("mutex")
    private boolean over;

    private volatile boolean bodiless;

    /** While {@code keepsLockForBody} is true, a body keeps the lock however long it outlasts its leadership. */
    HeldLeadership(LockElection election, Hold hold, BooleanSupplier keepsLockForBody) {
        this.keepsLockForBody = keepsLockForBody;
        this.election = election;
        this.hold = hold;
        notes = new LeaderAttachmentWriter(hold);
        time = election.settings().time();
    }

    /** Runs the body on this thread, and then lets the next one lead. */
    void run(Election.Body work) {
        @Nullable Throwable unexpected = null;
        try {
            notes.takeOver();
            if (begin(Thread.currentThread())) {
                work.lead(this);
            }
        } catch (Throwable thrown) {
            noteFailure(thrown);
            unexpected = failure != null || !signalsEnd(thrown) ? thrown : null;
        }
        finish();
        if (unexpected != null) { // told last, as a log may be slow
            ElectionFailureLogger.warn(
                    "A leader failed. election=" + election.name() + " token=" + token(), unexpected);
        }
    }

    /** Leads without a thread. The future completes when the lead has ended and the lock is released. */
    CompletableFuture<?> runWithoutBody() {
        bodiless = true;
        try {
            notes.takeOver();
            begin(null);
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

    /** That a body ends by the interrupt or the loss that ended its lead is as it should be. */
    private static boolean signalsEnd(Throwable thrown) {
        return thrown instanceof CancellationException
                || Causes.include(thrown, InterruptedException.class)
                || Causes.include(thrown, LockLostException.class);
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
        if (end().isEmpty()) {
            resign();
        }
        mutex.lock(); // whoever has ended the lead may be about to interrupt
        try {
            Thread.interrupted();
        } finally {
            mutex.unlock();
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

    private boolean begin(@Nullable Thread bodyThread) {
        CompletableFuture<?> _ = hold.lost().thenRun(this::endInBackground);
        if (end().isPresent()) {
            return false;
        }
        mutex.lock();
        try {
            if (end != null) {
                return false;
            }
            body = bodyThread;
        } finally {
            mutex.unlock();
        }
        look();
        return true;
    }

    private void finish() {
        mutex.lock();
        try {
            body = null;
            over = true;
            if (timer != null) {
                timer.cancel();
            }
        } finally {
            mutex.unlock();
        }
        Thread.interrupted(); // it was for the body
        if (end().isEmpty()) {
            resign();
        }
        try (hold) {
            notes.close(next);
        } finally {
            released.complete(true);
        }
    }

    /** On a thread of the clock: sees whether the hold lasts, and comes again when it could be over. */
    private void look() {
        if (end != null) {
            return;
        }
        if (hold.isValid()) {
            arm(hold.remaining().toNanos() + MILLI, this::look);
        } else {
            endInBackground();
        }
    }

    /** To interrupt a thread that uses a file channel waits for its I/O. The timer must not wait for that. */
    private void endInBackground() {
        if (bodiless) {
            end();
        } else {
            DaemonThreads.start("locker-election-end", this::end);
        }
    }

    private void arm(long pause, Runnable task) {
        mutex.lock();
        try {
            if (!over) {
                timer = time.at(time.nanos() + pause, task);
            }
        } finally {
            mutex.unlock();
        }
    }

    /** Ends the lead, unless it has ended; says whether this was the end. */
    boolean end(LeadershipEnd how, @Nullable String successor) {
        mutex.lock();
        try {
            if (end != null) {
                return false;
            }
            next = successor;
            end = how;
            if (body != null) {
                body.interrupt(); // under the mutex, so that it does not reach what the thread does after the body
            }
        } finally {
            mutex.unlock();
        }
        told.complete(how);
        arm(election.settings().lease().toNanos(), this::letGo);
        return true;
    }

    /** The body does not end, and the others have waited long enough. */
    private void letGo() {
        if (keepsLockForBody.getAsBoolean()) {
            return;
        }
        CompletableFuture<?> _ = hold.releaseAsync();
        if (!bodiless) {
            DaemonThreads.start("locker-election-log", this::warnOfRunningBody); // a log may be slow
        }
    }

    private void warnOfRunningBody() {
        Thread still = body;
        if (still != null) {
            Throwable where = new Throwable("Current stack trace of the leader's body.");
            where.setStackTrace(still.getStackTrace());
            ElectionFailureLogger.warn(
                    "A leader's body is still running after its leadership ended; the candidate will rejoin the"
                            + " election when the body returns. election="
                            + election.name(),
                    where);
        }
    }

    private static LeadershipEnd lost(Loss loss) {
        return new LeadershipEnd(Reason.LOST, Optional.of(loss));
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
                end(lost(e.loss()), null);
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
