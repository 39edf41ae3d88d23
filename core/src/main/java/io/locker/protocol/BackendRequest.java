package io.locker.protocol;

import io.locker.api.LockName;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.UncontendedRelease;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One request to a store. {@link StoreLockClient} and {@link SessionLifecycle} create requests; a driver sends them.
 */
public sealed interface BackendRequest {
    /** A request to read the record of a lock. */
    record Read(LockName name) implements BackendRequest {}

    /** A request to append encoded requests to the inbox of a lock, and to wake the given sessions. */
    record Post(LockName name, List<String> requests, Set<String> wake) implements BackendRequest {}

    /**
     * A request to write the document of a lock, unless another client has changed it.
     *
     * @param release the same write, if it need not wait for the disk; else null
     */
    record Write(Swap swap, @Nullable UncontendedRelease release) implements BackendRequest {}

    /** A request to determine which sessions are dead. */
    record FindDeadSessions(Set<String> suspects) implements BackendRequest {}

    /** A request to record a new session. */
    record OpenSession(NewSession session) implements BackendRequest {}

    /**
     * A request to renew a session.
     *
     * @param timeout how long to wait for the response before the connection counts as dead
     */
    record Heartbeat(String session, Duration timeout) implements BackendRequest {}

    /** A request to end a session. */
    record CloseSession(String session) implements BackendRequest {}
}
