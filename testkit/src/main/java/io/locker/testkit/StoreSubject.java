package io.locker.testkit;

import io.locker.spi.StoreBackend;
import java.time.Duration;

/**
 * One empty store that {@link StoreContract} is run against. The suite creates one for each test and closes it
 * afterwards.
 */
public interface StoreSubject extends AutoCloseable {

    /**
     * Opens a client that shares only the store with other clients. The suite closes it before the subject.
     *
     * @return the client
     */
    StoreBackend open();

    /**
     * Advances time for the store and all clients, by moving a clock or by waiting. On return, any action that became
     * due has already run or will run soon.
     *
     * @param time the amount of time to advance
     */
    void pass(Duration time);

    /**
     * Returns whether the store can handle hundreds of writes within a few seconds. If not, the tests that need so many
     * are skipped.
     *
     * @return true, unless overridden
     */
    default boolean supportsManyWrites() {
        return true;
    }

    /** Removes the store. */
    @Override
    void close();
}
