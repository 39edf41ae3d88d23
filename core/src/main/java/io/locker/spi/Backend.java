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

    /** Releases connections, threads and files. Calls in progress fail. A second call does nothing. */
    @Override
    void close();
}
