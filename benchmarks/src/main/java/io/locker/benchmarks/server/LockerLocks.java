package io.locker.benchmarks.server;

import io.locker.Locker;
import io.locker.benchmarks.lab.BenchmarkClientFactory;
import io.locker.benchmarks.lab.BenchmarkedLock;
import io.locker.benchmarks.lab.BenchmarkedLockerLock;

/**
 * Locker as people use it.
 *
 * @param locker the client
 */
record LockerLocks(Locker locker) implements ComparedLockClient {
    static LockerLocks open(String address) {
        return new LockerLocks(BenchmarkClientFactory.withoutKeptLocks(address));
    }

    @Override
    public BenchmarkedLock section(String name) {
        return new BenchmarkedLockerLock(locker.lock(name));
    }

    @Override
    public void close() {
        locker.close();
    }
}
