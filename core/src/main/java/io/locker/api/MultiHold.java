package io.locker.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The holds of several locks that were acquired together. Each has its own token. Threading is as described for
 * {@link Hold}.
 */
public interface MultiHold extends AutoCloseable {

    /**
     * Returns the individual holds, sorted by name. Each may be released separately.
     *
     * @return the holds
     */
    List<Hold> holds();

    /**
     * Returns the token for one of the names.
     *
     * @param name one of the names
     * @return the token of that lock's hold
     * @throws IllegalArgumentException if none of these locks has the name
     */
    FencingToken token(String name);

    /**
     * Returns whether all holds are valid.
     *
     * @return true if every hold is valid
     */
    boolean isValid();

    /**
     * Throws if any hold is no longer valid.
     *
     * @throws LockLostException if any hold was lost
     * @throws IllegalStateException if any hold was released
     */
    void check();

    /**
     * Returns a future that completes when any of the holds is lost.
     *
     * @return a future that completes when any of the holds is lost
     */
    CompletableFuture<Loss> lost();

    /**
     * Releases all holds, in a few batches. Waits for the responses until none has come for one request timeout.
     *
     * @return {@link Release#RELEASED} if all holds were valid until now
     * @throws OutcomeUnknownException as for {@link Hold#release()}; the other holds are still released
     */
    Release release();

    /**
     * Releases all holds without waiting for the responses, like {@link Hold#releaseAsync()}.
     *
     * @return a future of the result of {@link #release()}; completes exceptionally with the exception that
     *     {@code release} would throw
     */
    CompletableFuture<Release> releaseAsync();

    /** Releases all holds. Never throws. */
    @Override
    void close();
}
