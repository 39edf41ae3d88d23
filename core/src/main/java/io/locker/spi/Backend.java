package io.locker.spi;

/**
 * A connection to the backend.
 *
 * <p>There are three kinds. A {@link StoreBackend} provides compare-and-set, a {@link LogBackend} puts entries in an
 * order that all clients agree on ({@link PartitionedLog}: several of them), and a {@link ServiceBackend} runs the lock
 * state machine itself. A backend never decides anything about locks; the lock state machine does, wherever it runs.
 *
 * <p>Every method of a backend may be called concurrently from any thread, and returns or throws within the request
 * timeout it was opened with.
 */
public sealed interface Backend extends AutoCloseable permits StoreBackend, LogBackend, PartitionedLog, ServiceBackend {

    /**
     * Returns the capabilities of this backend. The result never changes. No I/O.
     *
     * @return the capabilities
     */
    Capabilities capabilities();

    /**
     * Returns whether this backend has ever reached its server, for example when it was opened. A wait without a time
     * limit then outlasts an outage that begins before the client's first request. No I/O.
     *
     * @return false unless overridden
     */
    default boolean wasReached() {
        return false;
    }

    /**
     * Closes the connections and stops the background requests of this backend, until the next request connects again.
     * The client calls this method only while it has no session and no request in progress. This method must not wait
     * for the network, and does nothing unless overridden.
     */
    default void suspend() {}

    /** Releases connections, threads and files. Calls in progress fail. A second call does nothing. */
    @Override
    void close();
}
