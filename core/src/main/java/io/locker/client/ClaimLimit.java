package io.locker.client;

import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Limits how many acquires of one client wait or hold at a time, so that a flood cannot exhaust the heap. */
final class ClaimLimit {
    private final int max;
    private final Semaphore slots;

    ClaimLimit(int max) {
        this.max = max;
        slots = new Semaphore(max);
    }

    /** Reserves a slot and returns the idempotent task that frees it, or null if all slots are taken. */
    @Nullable
    Runnable tryReserve() {
        if (!slots.tryAcquire()) {
            return null;
        }
        AtomicBoolean freed = new AtomicBoolean();
        return () -> {
            if (freed.compareAndSet(false, true)) {
                slots.release();
            }
        };
    }

    /** Throws unless each of the locks could have a slot now. */
    void requireRoomFor(List<LockName> names) {
        int free = slots.availablePermits();
        if (names.size() > free) {
            throw new LimitReachedException("The multi-lock would give the client too many locks, so it took none; use"
                    + " fewer names, release other locks, or raise LockerOptions.withMaxClaims. name="
                    + names.getFirst().value() + " names=" + names.size() + " inUse=" + (max - free) + " limit=" + max);
        }
    }

    LimitReachedException refusal(LockName name) {
        return new LimitReachedException("The client holds or awaits too many locks; release some, or raise"
                + " LockerOptions.withMaxClaims. name=" + name.value() + " limit=" + max);
    }
}
