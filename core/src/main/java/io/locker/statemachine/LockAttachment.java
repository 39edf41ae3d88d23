package io.locker.statemachine;

/**
 * A value that a holder attached to its lock for others to read.
 *
 * @param text the value; an empty text removes it
 * @param at when it was attached, in microseconds of the store's clock; 0 while the write that carries it is open
 * @param until the store time at which the value expires, even if the lock is free; 0 to keep it for as long as the
 *     lock has a holder or a waiter
 */
public record LockAttachment(String text, long at, long until) {
    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if a time is negative
     */
    public LockAttachment {
        if (at < 0 || until < 0) {
            throw new IllegalArgumentException(
                    "The timestamps of a value must not be negative. at=" + at + " until=" + until);
        }
    }
}
