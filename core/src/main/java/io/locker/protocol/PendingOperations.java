package io.locker.protocol;

import io.locker.statemachine.ClaimId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What a lock client has to get done at the store, in the order in which it came up. */
final class PendingOperations {
    private final List<PendingOperation> open = new ArrayList<>(2);
    /** The number of the last ask. */
    private long asks;

    private boolean asking;

    PendingOperation add(LockOperation operation, ClaimId at) {
        PendingOperation added = new PendingOperation(operation, at, asks);
        open.add(added);
        return added;
    }

    /** Counts a request that is about to be sent, and returns its number. */
    long asks() {
        asks++;
        asking = true;
        return asks;
    }

    /** The last request is answered, or failed. */
    void answered() {
        asking = false;
    }

    /** Whether the store is about to say something. */
    boolean isAsking() {
        return asking;
    }

    /** Whether something is there that may wait for the next request. */
    boolean anyMayWait() {
        return any(pending -> pending.mayWait);
    }

    /** Whether something is there that must not wait. */
    boolean anyIsUrgent() {
        return any(pending -> !pending.mayWait);
    }

    /** Nothing more will come that they could go with. */
    void stopDelaying() {
        open.forEach(pending -> pending.mayWait = false);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean remove(PendingOperation pending) {
        return open.remove(pending);
    }

    void removeIf(Predicate<PendingOperation> what) {
        open.removeIf(what);
    }

    /** The operations as they are now. */
    List<PendingOperation> all() {
        return new ArrayList<>(open);
    }

    void forEach(Consumer<PendingOperation> act) {
        open.forEach(act);
    }

    boolean any(Predicate<PendingOperation> what) {
        for (int i = 0; i < open.size(); i++) {
            if (what.test(open.get(i))) {
                return true;
            }
        }
        return false;
    }

    /** Whether one is about a claim. */
    boolean concern(ClaimId at) {
        return any(pending -> pending.at.equals(at));
    }
}
