package io.locker.benchmarks.peers;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.benchmarks.lab.BenchmarkedLock;
import io.locker.benchmarks.lab.BenchmarkedLockerLock;
import java.time.Duration;
import java.util.Optional;

/** Locker, on whichever store the address names. */
record LockerStoreLocks(Locker locker) implements ComparedLocks {

    static LockerStoreLocks open(String address, Optional<Duration> lease, boolean keepsLocks) {
        LockerOptions options = LockerOptions.defaults().withKeptLocks(keepsLocks);
        return new LockerStoreLocks(
                Locker.open(address, lease.map(options::withLease).orElse(options)));
    }

    @Override
    public BenchmarkedLock lock(String name) {
        return new BenchmarkedLockerLock(locker.lock(name));
    }

    @Override
    public void close() {
        locker.close();
    }
}
