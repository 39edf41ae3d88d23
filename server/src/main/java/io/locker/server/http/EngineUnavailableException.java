package io.locker.server.http;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if this node does not serve clients, or has stopped doing so. Another node may. */
final class EngineUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String leader;

    EngineUnavailableException(String message, Optional<String> leader) {
        super(message, null, false, false);
        this.leader = leader.orElse(null);
    }

    /** Returns the leader's client address. */
    Optional<String> leader() {
        return Optional.ofNullable(leader);
    }
}
