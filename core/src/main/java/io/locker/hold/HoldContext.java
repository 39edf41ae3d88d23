package io.locker.hold;

import io.locker.api.LockName;
import io.locker.driver.ClientContext;

/**
 * What the holds of one client share.
 *
 * @param client its settings and threads
 * @param deadlocks who holds and who waits in it
 * @param contention hears when somebody waits behind one of its holds
 */
public record HoldContext(ClientContext client, LocalDeadlockDetector deadlocks, ContentionListener contention) {

    /** Hears that somebody has queued behind a grant of this client. */
    @FunctionalInterface
    public interface ContentionListener {
        /** Must not block. */
        void contended(LockName name, boolean grantIsKept);
    }
}
