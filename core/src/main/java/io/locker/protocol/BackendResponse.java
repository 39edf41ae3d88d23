package io.locker.protocol;

import io.locker.api.LockException;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import java.util.Set;

/** The response to a {@link BackendRequest}. */
public sealed interface BackendResponse {
    /** The response to {@link BackendRequest.Read} and {@link BackendRequest.Post}. */
    record CurrentRecord(LockRecord record) implements BackendResponse {}

    /** The response to {@link BackendRequest.Write}. */
    record Written(SwapResult result) implements BackendResponse {}

    /** The response to {@link BackendRequest.FindDeadSessions}: the suspects that are dead. */
    record DeadSessions(Set<String> dead) implements BackendResponse {}

    /**
     * The response to {@link BackendRequest.OpenSession}, {@link BackendRequest.Heartbeat} and
     * {@link BackendRequest.CloseSession}: whether the session is alive now.
     */
    record Alive(boolean alive) implements BackendResponse {}

    /** The failure of any request. The exception indicates whether anything may have changed. */
    record Failed(LockException why) implements BackendResponse {}
}
