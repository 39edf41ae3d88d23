package io.locker.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.driver.ClientContext;
import io.locker.hold.ClientHold;
import io.locker.hold.LeakDetectingHold;
import io.locker.protocol.KeptGrant;
import io.locker.protocol.KeptGrant.Phase;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link KeptGrant} on real threads. The grant is a {@link ClientHold} that the program does not see, and each
 * acquire borrows it as a {@link KeptHold}.
 *
 * <p>Whatever is out of the ordinary ends the period: a waiter, a loss, a long hold, an attached value. An unused grant
 * is then released, and one in use becomes the ordinary hold of its borrower.
 *
 * <p>Drivers call {@link #end} under their mutexes, so nothing here calls a driver under its own.
 *
 * <p>Kept locks are off by default. The backend cannot tell whether a client is using a lock, or only keeping it. So
 * another client's {@code tryAcquire} must either wait for the keeping client, or report an unused lock as busy.
 */
final class KeptLock {

    /** How many nanoseconds a thread waits for its turn here before it joins the ordinary queue. */
    static final long MAX_LOCAL_WAIT = 25_000_000L;

    /**
     * For how many nanoseconds running threads may overtake the next one that sleeps. Waking a thread takes as long as
     * some hundred holds.
     */
    private static final long SLICE = 200_000L;

    private final ClientContext client;
    private final Acquirer acquirer;
    private final ClaimReporter reporter;
    private final TimeSource time;
    private final AcquireParameters first;

    @GuardedBy("mutex")
    private final KeptGrant period;

    private final Keeping keeping = new Keeping(this::end, new CompletableFuture<>());
    private final Semaphore turn = new Semaphore(1, true);
    private final Object mutex = new Object();
    private volatile long sliceEnd;
    private volatile boolean ended;
    private volatile @Nullable ClientHold grant;

    @GuardedBy("mutex")
    private @Nullable KeptHold borrower;

    @GuardedBy("mutex")
    private boolean endedInUse;

    KeptLock(ClientContext client, Acquirer acquirer, ClaimReporter reporter, AcquireParameters first) {
        this.client = client;
        this.acquirer = acquirer;
        this.reporter = reporter;
        this.first = first;
        time = client.time();
        sliceEnd = time.nanos();
        period = new KeptGrant(time.nanos());
    }

    /** Sets the timer that ends the period. */
    KeptLock start() {
        endWhenDue();
        return this;
    }

    private void endWhenDue() {
        synchronized (mutex) {
            if (time.nanos() - period.due() >= 0) {
                end();
            } else if (!ended) {
                time.at(period.due(), this::endWhenDue);
            }
        }
    }

    /** Whether two acquires would make the same claim at the backend. */
    static boolean canShareGrant(AcquireOptions one, AcquireOptions other) {
        return one.lease().equals(other.lease()) && one.purpose().equals(other.purpose());
    }

    boolean hasEnded() {
        return ended;
    }

    boolean isInUse() {
        synchronized (mutex) {
            return borrower != null
                    || (endedInUse && Objects.requireNonNull(grant).isHeld());
        }
    }

    /** Acquires the turn, which one thread has at a time; returns false if the caller must ask the backend. */
    boolean enter(AcquireParameters target, long now) {
        if (!canShareGrant(target.options(), first.options())) {
            end();
            return false;
        }
        if ((now - sliceEnd < 0 || !turn.hasQueuedThreads()) && turn.tryAcquire()) {
            return true;
        }
        // A try waits only for new tokens, which takes one request.
        return (target.waits() || !isInUse()) && awaitTurn(target);
    }

    private boolean awaitTurn(AcquireParameters target) {
        long longest = target.options().waitAtMost().map(Duration::toNanos).orElse(MAX_LOCAL_WAIT);
        try {
            if (turn.tryAcquire(
                    target.waits() ? Math.min(MAX_LOCAL_WAIT, longest) : MAX_LOCAL_WAIT, TimeUnit.NANOSECONDS)) {
                sliceEnd = time.nanos() + SLICE;
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the ordinary acquire handles the interrupt
        }
        end();
        return false;
    }

    boolean needsFirstGrant() {
        return grant == null && !ended;
    }

    /** Asks the backend, for a caller that has the turn; null if the lock is busy. */
    <X extends Exception> @Nullable Hold acquireFirstGrant(AcquireParameters target, KeepingAcquirer.Awaiter<X> awaiter)
            throws X {
        KeptHold borrowed = null;
        try {
            ClientHold granted =
                    awaiter.await(acquirer.attempt(target.keptBy(keeping)).start());
            if (granted == null) {
                return null;
            }
            borrowed = beginFirstHold(granted);
            return borrowed != null ? borrowed : LeakDetectingHold.of(granted);
        } finally {
            if (borrowed == null) {
                end();
            }
        }
    }

    /** Keeps the first grant and begins a hold on it; null if the grant remains an ordinary hold of the caller. */
    private @Nullable KeptHold beginFirstHold(ClientHold granted) {
        synchronized (mutex) {
            KeptHold borrowed = tryKeep(granted) ? beginHold(first, keeping.firstReturn()) : null;
            if (borrowed == null) {
                grant = granted;
                endedInUse = true;
                period.end();
            }
            return borrowed;
        }
    }

    private boolean tryKeep(ClientHold granted) {
        synchronized (mutex) {
            boolean kept = granted.attached().isEmpty()
                    && period.granted(granted.token().value());
            if (kept) {
                grant = granted;
            }
            return kept;
        }
    }

    /** Begins a hold for a caller that has the turn; null if the period is over. */
    @Nullable
    KeptHold take(AcquireParameters target, long askedAt) {
        CompletableFuture<Optional<Loss.Reason>> returned = reporter.accepts() ? new CompletableFuture<>() : null;
        KeptHold borrowed = beginHold(target, returned);
        if (borrowed == null) {
            end();
        } else if (returned != null) {
            reporter.begin(target).granted(Keeping.outcome(returned, borrowed.grant()), askedAt, true);
        }
        return borrowed;
    }

    private @Nullable KeptHold beginHold(
            AcquireParameters target, @Nullable CompletableFuture<Optional<Loss.Reason>> returned) {
        synchronized (mutex) {
            ClientHold lent = grant;
            if (lent == null || client.isClosed()) {
                return null;
            }
            long now = time.nanos();
            long token = period.take(now, lent.handle().session().deadline());
            if (token == 0) {
                return null;
            }
            borrower = new KeptHold(this, lent, token, now, returned);
            borrower.acquiredWith(target.options());
            return borrower;
        }
    }

    /** Takes the grant back from a hold, unless that has been released or has become an ordinary one. */
    void release(KeptHold hold) {
        ClientHold lent = hold.grant();
        boolean needsTokens;
        synchronized (mutex) {
            if (borrower != hold) {
                return;
            }
            if (!lent.isHeld()) {
                end();
                return;
            }
            borrower = null;
            hold.markReleased();
            period.release();
            needsTokens = period.phase() == Phase.WANTED;
        }
        if (needsTokens) {
            client.threads().returnKeptGrant(() -> replaceGrant(lent));
        } else {
            turn.release();
        }
    }

    /**
     * Releases a grant whose tokens are used up and tries to acquire a new one, in one request. If another claim is
     * waiting, it gets the lock instead.
     */
    private void replaceGrant(ClientHold spent) {
        spent.endBy(unsent -> {});
        AcquireAttempt attempt = acquirer.unobserved(first.once().keptBy(keeping));
        attempt.whenDone(Runnable::run, (granted, failure) -> {
            ClientHold next = failure == null ? granted.orElse(null) : null;
            if (next != null && tryKeep(next)) {
                turn.release();
                return;
            }
            end();
            spent.handle().driver().driveLater();
            if (next != null) {
                releaseUnusedGrant(next);
            }
        });
        attempt.start();
    }

    /** Returns the future of a release that needs no request. Like every other, it completes on the callback thread. */
    CompletableFuture<Release> releasedLater() {
        return client.threads().later(() -> Release.RELEASED);
    }

    /** Runs an action under the mutex if the hold still borrows the grant, and returns whether it did. */
    boolean ifBorrowedBy(KeptHold hold, Runnable act) {
        synchronized (mutex) {
            boolean borrows = borrower == hold;
            if (borrows) {
                act.run();
            }
            return borrows;
        }
    }

    /** Ends the period. Does not block. */
    void end() {
        synchronized (mutex) {
            if (ended) {
                return;
            }
            ended = true;
            if (period.end() == Phase.UNUSED) {
                releaseUnusedGrant(Objects.requireNonNull(grant));
            }
            KeptHold last = borrower;
            if (last != null) {
                borrower = null;
                endedInUse = true;
                last.becomeOrdinary();
            }
            turn.release(Integer.MAX_VALUE / 2); // the waiting threads find that the period has ended
        }
    }

    private void releaseUnusedGrant(ClientHold unused) {
        client.threads().returnKeptGrant(() -> unused.endBy(Runnable::run));
    }

    /** After {@link #end}, waits until the backend has the release of an unused grant, or until the deadline. */
    void awaitReturn(long deadline) {
        ClientHold last = grant;
        if (last != null && !isInUse() && !last.handle().session().isOver()) {
            time.await(deadline, last.handle().end());
        }
    }
}
