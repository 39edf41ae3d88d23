package io.locker.benchmarks.clients;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import io.locker.api.Release;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Locker's blocking API, on any backend.
 *
 * @param locker the client
 */
public record LockerLocks(Locker locker) implements ComparedClient {

    static LockerLocks open(String address, Optional<Duration> lease, boolean keepsLocks) {
        LockerOptions options = LockerOptions.defaults().withKeptLocks(keepsLocks);
        return new LockerLocks(
                Locker.open(address, lease.map(options::withLease).orElse(options)));
    }

    @Override
    public ComparedLock lock(String name) {
        return new LockerLock(locker.lock(name));
    }

    @Override
    public ComparedLock multiLock(List<String> names) {
        MultiLock all = locker.all(names.toArray(String[]::new));
        return new ComparedLock() {
            private @Nullable MultiHold hold;

            @Override
            public void acquire() throws InterruptedException {
                hold = all.acquire();
            }

            @Override
            public void release() {
                if (hold == null || hold.release() != Release.RELEASED) {
                    throw new IllegalStateException("A multi-hold ended before its release. first=" + names.get(0));
                }
            }
        };
    }

    @Override
    public void close() {
        locker.close();
    }
}
