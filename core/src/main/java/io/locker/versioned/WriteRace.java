package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends several writes with the same condition at once, of which a server may accept only one. A server that checks the
 * condition and writes in two steps passes the {@link ConditionProbe}, but is likely to fail here. The keys look like
 * sessions, so other clients remove them if this one dies.
 */
final class WriteRace {
    static final int WRITERS = 8;
    private static final int ROUNDS = 8;

    /** A key that another client removed during a race could rightly be created twice. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final VersionedStore store;
    private final Duration timeout;
    private final ValueHeader header;
    private int decided;
    private Optional<String> fault = Optional.empty();

    /** How many races had one accepted write while all others were refused, and what the server did wrong. */
    record Outcome(int decided, Optional<String> fault) {}

    private WriteRace(VersionedStore store, Duration timeout) {
        this.store = store;
        this.timeout = timeout;
        header = new ValueHeader(timeout.multipliedBy(2).plus(GRACE).toMillis(), 0);
    }

    /** Runs rounds of three races. On a slow server, no round begins after one request timeout. */
    static Outcome run(VersionedStore store, Timing timing) {
        WriteRace races = new WriteRace(store, timing.requestTimeout());
        TimeSource time = timing.time();
        long end = time.nanos() + timing.requestTimeout().toNanos();
        for (int round = 0; round < ROUNDS && races.fault.isEmpty() && time.nanos() - end < 0; round++) {
            races.runRound(Keys.ofSession(ValueHeader.nonce()));
        }
        return new Outcome(races.decided, races.fault);
    }

    private void runRound(String key) {
        try {
            Optional<String> _ = race("creations of one key", puts(key, null))
                    .flatMap(created -> race("updates of one version", puts(key, created)))
                    .flatMap(updated -> race("updates or deletes of one version", deleteAndPuts(key, updated)));
        } finally {
            remove(key);
        }
    }

    private List<Supplier<Optional<String>>> puts(String key, @Nullable String version) {
        return Collections.nCopies(WRITERS, () -> store.put(new Put(key, version, header.encode(), Set.of()), timeout));
    }

    /** Only one writer deletes, because two deletes that both succeed grant no lock. */
    private List<Supplier<Optional<String>>> deleteAndPuts(String key, String version) {
        List<Supplier<Optional<String>>> writes = new ArrayList<>(puts(key, version));
        writes.set(WRITERS - 1, () -> store.delete(key, version, timeout) ? Optional.of(version) : Optional.empty());
        return writes;
    }

    /** Returns the result of the only accepted write; empty if there were several or none. */
    private Optional<String> race(String description, List<Supplier<Optional<String>>> writes) {
        Phaser start = new Phaser(writes.size());
        List<CompletableFuture<Optional<String>>> responses =
                writes.stream().map(write -> send(write, start)).toList();
        List<String> accepted = new ArrayList<>();
        boolean allAnswered = true;
        for (CompletableFuture<Optional<String>> response : responses) {
            try {
                Futures.join(response).ifPresent(accepted::add);
            } catch (LockException e) {
                allAnswered = false; // A sound server may throttle a key under contention.
            }
        }
        if (accepted.size() > 1) {
            fault = Optional.of("accepted " + accepted.size() + " of " + WRITERS + " concurrent " + description);
        } else if (accepted.size() == 1 && allAnswered) {
            decided++;
        }
        return accepted.size() == 1 ? Optional.of(accepted.getFirst()) : Optional.empty();
    }

    private static CompletableFuture<Optional<String>> send(Supplier<Optional<String>> write, Phaser start) {
        return CompletableFuture.supplyAsync(
                () -> {
                    start.arriveAndAwaitAdvance();
                    return write.get();
                },
                task -> DaemonThreads.start("locker-doctor", task));
    }

    private void remove(String key) {
        try {
            store.get(key, timeout).ifPresent(item -> store.delete(key, item.version(), timeout));
        } catch (LockException e) {
            // The outcome stands, and a sweep removes the key.
        }
    }
}
