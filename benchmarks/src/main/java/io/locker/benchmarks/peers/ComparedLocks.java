package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;

/** One of those that are compared, opened: a client as one process has it. */
interface ComparedLocks extends AutoCloseable {

    /**
     * Returns a lock for one thread.
     *
     * @param name what all that want the same lock agree on
     * @return the lock
     * @throws Exception if it cannot be had
     */
    BenchmarkedLock lock(String name) throws Exception;

    /**
     * Returns the locks for a thread that takes many names, one after the other. They are closed with this client.
     *
     * @return this client, unless each thread needs a connection of its own
     * @throws Exception if the connection cannot be opened
     */
    default ComparedLocks forOneThread() throws Exception {
        return this;
    }

    @Override
    void close();
}
