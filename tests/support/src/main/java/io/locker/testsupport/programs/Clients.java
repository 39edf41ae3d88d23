package io.locker.testsupport.programs;

import io.locker.Locker;
import io.locker.LockerOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The clients of one backend. They serve one run after another, because opening a client can cost more than a run. */
final class Clients implements AutoCloseable {
    /** So long that a busy machine loses no lock, and that no expiry ends a hang. */
    static final Duration LEASE = Duration.ofMinutes(5);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final Function<LockerOptions, Locker> opener;
    private final Map<String, Locker> open = new HashMap<>();

    Clients(Function<LockerOptions, Locker> opener) {
        this.opener = opener;
    }

    Locker get(int number, boolean keepsLocks) {
        return open.computeIfAbsent((keepsLocks ? "keeper-" : "client-") + number, holder -> {
            Locker locker = opener.apply(LockerOptions.defaults()
                    .withHolder(holder)
                    .withLease(LEASE)
                    .withRequestTimeout(REQUEST_TIMEOUT)
                    .withKeptLocks(keepsLocks));
            locker.lock("programs/connect").inspect();
            return locker;
        });
    }

    /** Returns the client that inspects the locks. */
    Locker observer() {
        return get(0, false);
    }

    /** Replaces the clients after a failure. It does not wait for them to close, because they may be stuck. */
    void abandon() {
        for (Locker locker : open.values()) {
            Thread closer = new Thread(locker::close, "program-closer");
            closer.setDaemon(true);
            closer.start();
        }
        open.clear();
    }

    @Override
    public void close() {
        open.values().forEach(Locker::close);
        open.clear();
    }
}
