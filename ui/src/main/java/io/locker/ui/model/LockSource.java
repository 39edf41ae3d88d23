package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import java.util.List;
import java.util.Optional;

/**
 * The backend operations that a {@link Monitor} requires. Methods block, and throw {@link LockException} on failure.
 */
public interface LockSource extends AutoCloseable {

    /** Returns the address for display, without secrets. No I/O. */
    String address();

    /** Returns the names that follow the given one, in the backend's order. A short page is the last one. */
    List<LockName> names(String after, int limit);

    /** Returns the status of each lock. */
    List<LockStatus> statusOf(List<LockName> names);

    /** Returns whether the ages of attached values come from a clock of the backend. */
    default boolean hasClock() {
        return true;
    }

    /** Returns whether the backend records waiters; true until a read has shown otherwise. No I/O. */
    default boolean hasQueues() {
        return true;
    }

    /** Returns why a hold was broken, if the reads so far have revealed that it was. No I/O. */
    default Optional<String> breakReason(LockName name, FencingToken token) {
        return Optional.empty();
    }

    /** Breaks a lock if it is held with the given token, and returns whether it did. May be called during a read. */
    boolean breakHolds(LockName name, String reason, FencingToken token);

    /** Closes the connections. A later call of another method opens them again. */
    @Override
    void close();
}
