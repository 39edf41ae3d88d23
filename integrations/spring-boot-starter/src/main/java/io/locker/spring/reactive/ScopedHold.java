package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.MethodHold;

/**
 * A hold as far as one {@link HoldScope} may use it.
 *
 * @param mode the mode that the scope has asked for, which can be weaker than the hold's
 * @param permits the permits that the scope has asked for; zero for a lock
 */
record ScopedHold(Hold hold, LockMode mode, int permits) {

    static ScopedHold of(Hold hold, int permits) {
        return new ScopedHold(new MethodHold(hold), hold.mode(), permits);
    }

    ScopedHold narrowedTo(LockRequest request) {
        return new ScopedHold(hold, request.locked().mode(), request.permits());
    }

    /**
     * Returns whether a request for the same name can share this hold. If not, it needs a hold of its own.
     *
     * @throws IllegalStateException if that hold would wait for this one
     */
    boolean covers(LockRequest request) {
        LockMode wanted = request.locked().mode();
        if (permits > 0 || request.permits() > 0) {
            return request.permits() > 0 && request.permits() <= permits;
        }
        if (mode == wanted || mode == LockMode.EXCLUSIVE || wanted == LockMode.SHARED) {
            return true;
        }
        if (hold.mode().conflictsWith(wanted)) {
            throw new IllegalStateException(
                    "The subscription or its transaction already holds the lock in a weaker mode, so waiting would"
                            + " deadlock. name=" + hold.name() + " held=" + mode + " wanted=" + wanted);
        }
        return false;
    }
}
