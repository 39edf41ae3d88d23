package io.locker.server.engine;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if this node is not currently serving clients. Another node may. */
public final class NotServingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String leader;

    /**
     * Creates the exception.
     *
     * @param message a constant sentence, followed by {@code key=value} fields
     * @param leader the name of the leader; empty if unknown
     */
    public NotServingException(String message, Optional<String> leader) {
        super(message);
        this.leader = leader.orElse(null);
    }

    /** Returns the leader's peer address; empty if unknown. */
    public Optional<String> leader() {
        return Optional.ofNullable(leader);
    }
}
