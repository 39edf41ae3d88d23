package io.locker.benchmarks.server;

import io.locker.Locker;
import io.locker.benchmarks.lab.BenchmarkClientFactory;
import io.locker.benchmarks.lab.CriticalSection;
import io.locker.benchmarks.lab.LockerCriticalSection;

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
    public CriticalSection section(String name) {
        return new LockerCriticalSection(locker.lock(name));
    }

    @Override
    public void close() {
        locker.close();
    }
}
