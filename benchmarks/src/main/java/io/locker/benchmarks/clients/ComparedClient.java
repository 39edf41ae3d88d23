package io.locker.benchmarks.clients;

import java.util.List;

/** An open client of any competitor. */
public interface ComparedClient extends AutoCloseable {
    /** Returns a lock for one thread. */
    ComparedLock lock(String name) throws Exception;

    /** Returns a lock that others wait for. Waiting for it must not slow down the locks of {@link #lock} later. */
    default ComparedLock sharedLock(String name) throws Exception {
        return lock(name);
    }

    /** Returns the library's multi-lock for sorted names. */
    default ComparedLock multiLock(List<String> names) {
        throw new UnsupportedOperationException("This library has no multi-lock.");
    }

    /**
     * Returns the client for one of several threads, which is closed with this one. That is this client, unless each
     * thread needs its own connection or lease to exclude the others.
     */
    default ComparedClient forOneThread() throws Exception {
        return this;
    }

    @Override
    void close();
}
