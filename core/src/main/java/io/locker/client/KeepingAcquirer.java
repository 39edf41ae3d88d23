package io.locker.client;

import io.locker.api.Hold;
import io.locker.driver.ClientContext;
import io.locker.hold.ClientHold;
import io.locker.hold.LeakDetectingHold;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decorates the {@link Acquirer} of a client that keeps locks: an acquire borrows a {@link KeptLock} if it can. */
final class KeepingAcquirer implements BlockingAcquirer {
    private final ClientContext client;
    private final Acquirer acquirer;
    private final ClaimReporter reporter;
    private final KeptLockSelector selector;

    /** How a caller waits for an attempt that has started; null if the lock is busy. */
    @FunctionalInterface
    interface Awaiter<X extends Exception> {
        @Nullable
        ClientHold await(AcquireAttempt attempt) throws X;
    }

    KeepingAcquirer(ClientContext client, Acquirer acquirer, ClaimReporter reporter, KeptLockSelector selector) {
        this.client = client;
        this.acquirer = acquirer;
        this.reporter = reporter;
        this.selector = selector;
    }

    @Override
    public Hold acquire(AcquireParameters request) throws InterruptedException {
        return Objects.requireNonNull(acquire(request, AcquireAttempt::awaitHold));
    }

    @Override
    public Optional<Hold> tryAcquire(AcquireParameters request) {
        return Optional.ofNullable(acquire(request, attempt -> attempt.join().orElse(null)));
    }

    /** Acquires; null if the lock is busy. */
    private <X extends Exception> @Nullable Hold acquire(AcquireParameters target, Awaiter<X> awaiter) throws X {
        long askedAt = client.time().nanos();
        KeptLockHeuristic usage = selector.usage(target, askedAt);
        if (usage == null) {
            return owned(awaiter.await(acquirer.attempt(target).start()));
        }
        KeptLock kept = usage.current();
        if (kept == null) {
            kept = usage.keepIfWorthIt(askedAt, () -> new KeptLock(client, acquirer, reporter, target).start());
        }
        if (kept != null && kept.enter(target, askedAt)) {
            if (kept.needsFirstGrant()) {
                return kept.acquireFirstGrant(target, awaiter);
            }
            Hold hold = kept.take(target, askedAt);
            if (hold != null) {
                return hold;
            }
        }
        AcquireParameters rest =
                kept == null ? target : target.after(client.time().nanos() - askedAt);
        return acquireOrdinary(rest, awaiter, usage, askedAt);
    }

    private <X extends Exception> @Nullable Hold acquireOrdinary(
            AcquireParameters target, Awaiter<X> awaiter, KeptLockHeuristic usage, long askedAt) throws X {
        boolean wasFree = false;
        usage.ordinaryAcquireBegan();
        try {
            ClientHold hold = awaiter.await(acquirer.attempt(target).start());
            wasFree = hold != null
                    && !hold.handle().queuedAtBackend()
                    && hold.attached().isEmpty();
            return owned(hold);
        } finally {
            long now = client.time().nanos();
            usage.ordinaryAcquireEnded(target.options(), wasFree && now - askedAt < KeptLock.MAX_LOCAL_WAIT, now);
        }
    }

    private static @Nullable Hold owned(@Nullable ClientHold hold) {
        return hold == null ? null : LeakDetectingHold.of(hold);
    }
}
