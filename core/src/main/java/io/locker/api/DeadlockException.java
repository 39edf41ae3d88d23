package io.locker.api;

import java.util.List;
import java.util.Objects;

/**
 * Thrown when waiting for a lock would complete a cycle of actors that wait for each other. Nothing was changed.
 * Release the locks that are held and start again; a retry while holding them fails again.
 *
 * <p>No search finds all cycles. On {@code locker:}, {@code rabbitmq:}, and {@code kafka:} with one partition, the
 * backend searches the acquires of all clients that set an {@linkplain AcquireOptions#actor(String) actor}. It misses a
 * cycle among so many waiters that it gives up its search. On other backends, a client searches only its own such
 * acquires. It misses a cycle through a semaphore, or through a caller that waits behind another waiter.
 *
 * <p>Spring's {@code @Locked} searches the nested calls of all instances, after about a second. It misses a cycle
 * through a semaphore, a row lock of the database, or a lock taken with the {@code Locker} bean. In Quarkus, nested
 * calls that take two locks in opposite order wait until a wait time ends.
 *
 * <p>Merge points and single flights search the workers in all processes that wait in {@code get} or {@code submit}, or
 * that wait without a time limit for the future of {@code getAsync} or {@code submitAsync}. They miss a cycle through a
 * plain lock, through a derived future such as that of {@code thenApply}, or through a call on a second {@code Locker}.
 * Their calls may instead throw an {@link OutcomeUnknownException} whose cause is this exception.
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
