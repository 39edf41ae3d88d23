package io.locker.client;

import io.locker.api.DeadlockException;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.hold.LockFailureTranslator;
import io.locker.protocol.KeptGrant;
import io.locker.statemachine.ClaimOrigin;
import java.time.Duration;
import java.util.List;

/**
 * Recalls a kept grant that may be the only obstacle to a try: inspects the lock, and queues briefly if the grant is
 * kept. Queuing makes the keeper release the grant.
 */
final class RecallingTryAcquire {

    private final AcquireContext context;
    private final AcquireParameters target;
    private final AcquireAttempt attempt;

    private enum Obstacle {
        NONE,
        KEPT_GRANT,
        HOLD_OR_WAITER
    }

    RecallingTryAcquire(AcquireContext context, AcquireParameters target, AcquireAttempt attempt) {
        this.context = context;
        this.target = target;
        this.attempt = attempt;
    }

    /** Blocks for the inspection, and reports the outcome to the attempt later. */
    void run() {
        switch (obstacle()) {
            case NONE -> follow(target.once()); // the keeper may have given it back just now
            case KEPT_GRANT -> follow(target.queuingFor(Duration.ofMillis(ClaimOrigin.RECALL_MILLIS)));
            case HOLD_OR_WAITER -> attempt.busy();
        }
    }

    private void follow(AcquireParameters again) {
        AcquireAttempt recall = attempt.delegate(again);
        recall.whenDone(Runnable::run, (hold, failure) -> {
            if (failure == null) {
                if (hold.isPresent()) {
                    attempt.ticketNumber().complete(recall.ticketNumber().join());
                }
                hold.ifPresentOrElse(attempt::complete, attempt::busy);
            } else if (failure instanceof DeadlockException) {
                attempt.busy();
            } else {
                attempt.fail(LockFailureTranslator.of(target.name(), failure));
            }
        });
        recall.start();
    }

    private Obstacle obstacle() {
        LockName name = target.name();
        if (context.usesKeptGrant().test(name)) {
            return Obstacle.HOLD_OR_WAITER;
        }
        LockInfo lock;
        try {
            lock = context.backend().inspect(name);
        } catch (LockException | IllegalStateException unknown) {
            return Obstacle.HOLD_OR_WAITER; // keep the backend's last response
        }
        List<LockInfo.Holder> holders = lock.holders().stream()
                .filter(holder -> conflicts(holder.share()))
                .toList();
        if (lock.waiters().stream().anyMatch(waiter -> conflicts(waiter.share()))
                || !holders.stream().allMatch(RecallingTryAcquire::mayBeUnused)) {
            return Obstacle.HOLD_OR_WAITER;
        }
        return holders.isEmpty() ? Obstacle.NONE : Obstacle.KEPT_GRANT;
    }

    private boolean conflicts(LockInfo.Share other) {
        return other.mode().conflictsWith(target.demand().mode());
    }

    /** A grant that has outlasted every period of keeping belongs to a long hold, or to a dead client. */
    static boolean mayBeUnused(LockInfo.Holder holder) {
        return holder.isKept() && holder.heldFor().orElse(Duration.ZERO).toNanos() < 2 * KeptGrant.LONGEST;
    }
}
