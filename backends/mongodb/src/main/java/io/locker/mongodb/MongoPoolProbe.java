package io.locker.mongodb;

import com.mongodb.MongoTimeoutException;
import io.locker.internal.concurrent.Futures;
import io.locker.spi.TimeSource;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner.Kind;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gets heartbeats past the dead connections in the driver's pool. This class is thread-safe.
 *
 * <p>A NAT or a firewall can drop all connections silently. After a timeout, the driver discards only the one that it
 * used, and a lease may be too short to try the others in turn. So after a heartbeat has timed out, the next one first
 * sends pings side by side, until one gets a response. Each of the others occupies a dead connection until the driver
 * discards it, and the pool hands out the most recently returned connection first.
 *
 * <p>The driver cannot clear its pool on demand. A new client would not know the members that the old one has
 * discovered, and an application's client cannot be replaced.
 */
final class MongoPoolProbe {
    /** The size of Locker's own pool, so that one heartbeat gets past all of its dead connections. */
    private static final int MAX_PINGS = MongoConnection.THREADS + MongoChangeFeed.STREAMS;

    private final TimeSource time;
    private volatile boolean suspect;

    MongoPoolProbe(TimeSource time) {
        this.time = time;
    }

    /**
     * Runs a command, if necessary after pings, and throws what either throws. Both must end in the attempt's time.
     *
     * @throws MongoTimeoutException if no ping gets a response in time; the command has not run
     */
    <T> T run(Attempt attempt, Runnable ping, Supplier<T> command) {
        if (attempt.kind() == Kind.READ || attempt.kind() == Kind.WRITE) {
            return command.get();
        }
        if (suspect) {
            findLiveConnection(attempt, ping);
            // If the pings have left too little time for a slow server, the next heartbeat gets all of its time.
            suspect = false;
            return command.get();
        }
        // The next heartbeat can begin before the driver has noticed the timeout.
        attempt.onAbandon(() -> suspect = true);
        try {
            return command.get();
        } catch (MongoTimeoutException e) {
            suspect = true;
            throw e;
        }
    }

    /** Spreads the pings over a quarter of the time, so that a server that responds promptly gets only one. */
    private void findLiveConnection(Attempt attempt, Runnable ping) {
        long begin = time.nanos();
        long nanos = attempt.remaining().toNanos();
        CompletableFuture<Void> response = new CompletableFuture<>();
        for (int sent = 1; sent <= MAX_PINGS && !response.isDone(); sent++) {
            MongoConnection.startThread("locker-mongodb-ping", () -> send(ping, response));
            boolean unused = time.await(begin + sent * (nanos / 4 / MAX_PINGS), response);
        }
        if (!time.await(begin + nanos, response)) {
            throw new MongoTimeoutException("No connection responded to a ping.");
        }
        Futures.join(response);
    }

    private static void send(Runnable ping, CompletableFuture<Void> response) {
        try {
            ping.run();
            response.complete(null);
        } catch (RuntimeException e) {
            response.completeExceptionally(e);
        }
    }
}
