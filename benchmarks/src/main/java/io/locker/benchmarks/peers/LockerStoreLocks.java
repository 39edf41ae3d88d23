package io.locker.benchmarks.peers;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.benchmarks.lab.CriticalSection;
import io.locker.benchmarks.lab.LockerCriticalSection;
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
    public CriticalSection lock(String name) {
        return new LockerCriticalSection(locker.lock(name));
    }

    @Override
    public void close() {
        locker.close();
    }
}
