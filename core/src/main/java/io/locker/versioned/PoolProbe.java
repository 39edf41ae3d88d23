package io.locker.versioned;

import io.locker.api.OutcomeUnknownException;
import io.locker.spi.TimeSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;

/**
 * Gets heartbeats past the dead connections of a pool that cannot be cleared. This class is thread-safe.
 *
 * <p>A NAT or a firewall can drop all connections silently. After a timeout, a pool discards only the one that was
 * used, and a lease is too short to try the others in turn. So after an unanswered heartbeat, the next one first sends
 * pings side by side, and doubles their number until one ends. Each of the others takes a dead connection out of the
 * pool. A server that responds promptly gets a single ping.
 *
 * <p>A server may so see up to 128 pings from a client of MongoDB or DynamoDB, and up to 32 from an application's pool
 * for {@code jdbc:}.
 */
final class PoolProbe {
    /** Enough for 128 pings. */
    private static final int ROUNDS = 8;

    private final TimeSource time;
    private final Lane lane;
    private final int maxPings;
    private final LongFunction<CompletableFuture<?>> ping;
    private final AtomicBoolean suspect = new AtomicBoolean();

    /** The pings since the last confirmed heartbeat. */
    private final AtomicInteger pings = new AtomicInteger();

    /** Creates a probe. {@code ping} starts a request with the given deadline, and does not block. */
    PoolProbe(TimeSource time, Lane lane, int maxPings, LongFunction<CompletableFuture<?>> ping) {
        this.time = time;
        this.lane = lane;
        this.maxPings = maxPings;
        this.ping = ping;
    }

    /** Takes a response that is done. It was cancelled if the runner's timeout came before the library's. */
    void afterHeartbeat(CompletableFuture<?> response) {
        CompletableFuture<?> _ = response.whenComplete((result, failure) -> {
            if (failure == null) {
                pings.set(0);
            } else if (response.isCancelled() || failure.getCause() instanceof OutcomeUnknownException) {
                suspect.set(true);
            }
        });
    }

    /** The pings time out halfway to the deadline, so that even a full pool has room for the heartbeat then. */
    void beforeHeartbeat(long deadline) {
        if (!suspect.getAndSet(false)) {
            return;
        }
        long begin = time.nanos();
        long half = (deadline - begin) / 2;
        CompletableFuture<Boolean> anyEnded = new CompletableFuture<>();
        int sent = 0;
        for (int round = 0; round < ROUNDS && !anyEnded.isDone(); round++) {
            for (; sent < 1 << round && takePing(); sent++) {
                CompletableFuture<?> _ = ping.apply(begin + half).handle((result, failure) -> anyEnded.complete(true));
            }
            if (sent == 0) {
                return;
            }
            lane.await(begin + (round == ROUNDS - 1 ? half : half / 2 / ROUNDS * (round + 1)), anyEnded.copy());
        }
    }

    private boolean takePing() {
        return pings.getAndUpdate(count -> Math.min(maxPings, count + 1)) < maxPings;
    }
}
