package io.locker.protocol;

import io.locker.statemachine.ClaimId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The operations that a lock client must execute at the store, in order of submission. */
final class PendingOperations {
    private final List<PendingOperation> open = new ArrayList<>(2);
    /** The number of the last request. */
    private long lastRequest;

    private boolean requestInFlight;

    PendingOperation add(LockOperation operation, ClaimId at) {
        PendingOperation added = new PendingOperation(operation, at, lastRequest);
        open.add(added);
        return added;
    }

    /** Counts a request that is about to be sent, and returns its number. */
    long beginRequest() {
        lastRequest++;
        requestInFlight = true;
        return lastRequest;
    }

    /** Notes that the last request was answered, or has failed. */
    void endRequest() {
        requestInFlight = false;
    }

    /** Whether a request is in flight. */
    boolean isRequestInFlight() {
        return requestInFlight;
    }

    /** Whether any operation may wait for the next request. */
    boolean anyMayWait() {
        return contains(true);
    }

    /** Whether any operation must be sent without delay. */
    boolean anyIsUrgent() {
        return contains(false);
    }

    private boolean contains(boolean mayWait) {
        for (int i = 0; i < open.size(); i++) {
            if (open.get(i).mayWait == mayWait) {
                return true;
            }
        }
        return false;
    }

    /** Stops delaying operations, because no further request will follow that they could share. */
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

    /** Returns a snapshot of the operations. */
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

    /** Whether any operation concerns the given claim. */
    boolean concern(ClaimId at) {
        return any(pending -> pending.at.equals(at));
    }
}
