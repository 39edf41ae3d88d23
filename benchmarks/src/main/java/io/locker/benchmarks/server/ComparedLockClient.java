package io.locker.benchmarks.server;

import io.locker.benchmarks.lab.BenchmarkedLock;

/** A client of a service, which takes locks there. */
public interface ComparedLockClient extends AutoCloseable {

    /**
     * Returns a lock for one thread, whose calls return when the service has answered.
     *
     * @param name the lock
     * @return the lock
     */
    BenchmarkedLock section(String name);

    /**
     * Returns a lock for one of several threads that want the same name.
     *
     * @param name the lock
     * @return the lock
     * @throws Exception if the service does not answer
     */
    default BenchmarkedLock contendedSection(String name) throws Exception {
        return section(name);
    }

    @Override
    void close();
}
