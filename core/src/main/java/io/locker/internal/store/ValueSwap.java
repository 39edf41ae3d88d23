package io.locker.internal.store;

import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import java.time.Duration;
import java.util.Optional;

/**
 * One conditional write that replaces the value of a free lock in a store, if nobody has written the lock since it was
 * read. Other clients see the same result as after an acquire, an attach and a release.
 *
 * <p>Kafka, RabbitMQ and the lock server have no such swap, and would need a new command for it.
 */
public interface ValueSwap {

    /** A lock that was just read and, only if it is free and has a value, the write that replaces that value. */
    record Reading(LockInfo lock, Optional<ValueSwap> swap) {}

    /** Returns a token that no hold of the lock has, and no other swap that succeeds. No I/O. */
    FencingToken token();

    /**
     * Sends the write once. If it is not confirmed, it can still take effect until a client next acquires the lock.
     *
     * @param text the new value, which must not be empty
     * @param keepFor how long to keep it, which must be positive
     * @return whether the store has confirmed the write
     * @throws LockException if the store fails or refuses
     */
    boolean send(String text, Duration keepFor);

    /** Returns the lock as the store has shown it when it confirmed this write. No I/O. */
    Reading written();
}
