package io.locker.compatibility.clients;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import java.time.Duration;

/** A client of whichever version of Locker its class loader has. */
public final class LockerClient implements FloorCheck.Client {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Locker locker;

    /** Opens a client that keeps no lock, so that each release frees its key. */
    public LockerClient(String address) {
        locker = Locker.open(
                address,
                LockerOptions.defaults()
                        .withKeptLocks(false)
                        .withLease(PATIENCE.multipliedBy(2))
                        .withRequestTimeout(Duration.ofSeconds(20)));
    }

    @Override
    public long take(String name) throws InterruptedException {
        try (Hold hold = locker.lock(name).acquire(AcquireOptions.within(PATIENCE))) {
            return hold.token().value();
        }
    }

    @Override
    public void close() {
        locker.close();
    }
}
