package io.locker.driver;

import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import java.util.Map;
import java.util.Set;

/** Watches the sessions of other clients, on a backend that leaves it to the clients to end them. */
public interface SessionObserver {
    /** Returns the current state of a lock, including the claims of dead sessions. */
    LockInfo read(LockName name);

    /**
     * Checks sessions that had claims on a lock. A session that has given up its claims counts as alive. If the calls
     * are repeated, no session stays {@link Liveness#UNKNOWN} for much longer than its lease.
     */
    Map<String, Liveness> observe(LockName name, Set<String> sessions);
}
