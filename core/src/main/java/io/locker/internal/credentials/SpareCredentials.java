package io.locker.internal.credentials;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Passes credentials from an attempt to open a client, which did not reach its server, to the next attempt. So an
 * outage of the server does not run a login program again and again. This class is thread-safe.
 */
public final class SpareCredentials<T> {
    /** Longer than the pauses between the attempts of the command and the starter. */
    private static final long KEEP = Duration.ofSeconds(10).toNanos();

    private final Map<Object, AtomicReference<T>> spares = new ConcurrentHashMap<>();
    private final Consumer<T> discard;

    /** Creates an instance that passes the credentials that nobody takes to the given action, which may block. */
    public SpareCredentials(Consumer<T> discard) {
        this.discard = discard;
    }

    /** Leaves credentials under a key, which must include everything that decides whose they are. */
    public void leave(Object key, T credentials, TimeSource time) {
        // A timer removes only its own entry, even if the same credentials are left again.
        AtomicReference<T> entry = new AtomicReference<>(credentials);
        if (spares.putIfAbsent(key, entry) != null) {
            discard.accept(credentials);
            return;
        }
        time.at(time.nanos() + KEEP, () -> {
            if (spares.remove(key, entry)) {
                DaemonThreads.start("locker-credentials", () -> discard.accept(credentials));
            }
        });
    }

    /** Removes and returns the credentials that were left under a key a moment ago. */
    public Optional<T> take(Object key) {
        return Optional.ofNullable(spares.remove(key)).map(AtomicReference::get);
    }
}
