package io.locker.internal.framework;

import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.internal.holding.BatchableHold;
import io.locker.internal.holding.RunningCalls;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the nested calls and the transactions that share a hold, beginning with the call that has acquired it. This
 * class is thread-safe, because a transaction can end on another thread at any time.
 */
public final class HoldUsers {
    private final Hold hold;
    private final RunningCalls.Call call;
    private final AtomicInteger count = new AtomicInteger(1);

    /** Counts the first user. The shutdown waits for the given call, which ends with the release. */
    public HoldUsers(Hold hold, RunningCalls.Call call) {
        this.hold = hold;
        this.call = call;
    }

    /** Returns the number of users, which never rises from zero. */
    public int count() {
        return count.get();
    }

    /** Throws if a nested call in this mode could not share the hold, and would wait for it for ever. */
    public void checkMode(LockMode wanted) {
        if (LockedRules.isWeaker(hold.mode(), wanted)) {
            throw new IllegalStateException(
                    "The caller already holds the lock in a weaker mode, so waiting would deadlock. name=" + hold.name()
                            + " held=" + hold.mode() + " wanted=" + wanted);
        }
    }

    /** Adds a user, or returns false if the last one has left. */
    public boolean enter() {
        return count.getAndUpdate(users -> users == 0 ? 0 : users + 1) > 0;
    }

    /** Removes a user, and returns whether it was the last one. */
    public boolean leave() {
        return count.decrementAndGet() == 0;
    }

    /** Releases holds that have no users left, with as few requests as the backend allows. */
    public static void release(List<HoldUsers> unused) {
        try {
            BatchableHold.closeAll(inOrderOfNames(unused));
        } finally {
            unused.forEach(users -> users.call.close());
        }
    }

    /** Does the same as {@link #release} without blocking. */
    public static CompletableFuture<?> releaseAsync(List<HoldUsers> unused) {
        return BatchableHold.releaseAllAsync(inOrderOfNames(unused))
                .whenComplete((_, _) -> unused.forEach(users -> users.call.close()));
    }

    private static List<Hold> inOrderOfNames(List<HoldUsers> unused) {
        return unused.stream()
                .map(users -> users.hold)
                .sorted(Comparator.comparing(Hold::name))
                .toList();
    }
}
