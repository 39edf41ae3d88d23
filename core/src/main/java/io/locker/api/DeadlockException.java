package io.locker.api;

import java.util.List;
import java.util.Objects;

/**
 * Thrown when waiting for a lock would complete a cycle of actors that wait for each other. Nothing was changed.
 * Release the locks that are held and start again; a retry while holding them fails again.
 */
public final class DeadlockException extends LockException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> cycle;

    /**
     * Creates the exception.
     *
     * @param cycle the actors and the locks that they wait for, one entry per step, starting with the caller
     */
    public DeadlockException(List<String> cycle) {
        super(
                "Waiting for this lock would cause a deadlock. cycle=" + Objects.requireNonNull(cycle, "cycle"),
                Effect.NOTHING_CHANGED,
                null);
        this.cycle = List.copyOf(cycle);
    }

    /**
     * Returns the cycle of waiting actors.
     *
     * @return one entry per step, starting with the caller
     */
    public List<String> cycle() {
        return cycle;
    }
}
