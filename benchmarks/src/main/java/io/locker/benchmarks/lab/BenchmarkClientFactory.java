package io.locker.benchmarks.lab;

import io.locker.Locker;
import io.locker.LockerOptions;

/** Clients for benchmarks that measure a backend. */
public final class BenchmarkClientFactory {

    private BenchmarkClientFactory() {}

    /** Opens a client that asks the backend for each acquire and each release. */
    public static Locker withoutKeptLocks(String address) {
        return Locker.open(address, LockerOptions.defaults().withKeptLocks(false));
    }
}
