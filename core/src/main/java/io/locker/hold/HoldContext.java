package io.locker.hold;

import io.locker.api.LockName;
import io.locker.driver.ClientContext;

/**
 * The state that the holds of one client share.
 *
 * @param client the client's settings and threads
 * @param deadlocks tracks which actors hold and wait in the client
 * @param contention notified when a claim waits behind one of the client's holds
 */
public record HoldContext(ClientContext client, LocalDeadlockDetector deadlocks, ContentionListener contention) {

    /** Notified when a claim has queued behind a grant of this client. */
    @FunctionalInterface
    public interface ContentionListener {
        /** Must not block. */
        void contended(LockName name, boolean grantIsKept);
    }
}
