package io.locker.redis.topology;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.BrokenConnectionException.DeliveryStatus;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Waits for replicas to acknowledge the writes of one connection.
 *
 * <p>During a WAIT, Redis handles no other request of that connection. Callers that arrive meanwhile therefore share
 * the next WAIT, which covers all their earlier writes.
 */
public final class RedisReplicaAck {
    private final RedisConnection wire;
    private final TimeSource time;
    private final Confirmation confirmation;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private CompletableFuture<Long> underWay = CompletableFuture.completedFuture(0L);

    @GuardedBy("mutex")
    private @Nullable CompletableFuture<Long> gathering;

    /** How many replicas must confirm, which is 0 for none, and how long to wait for them. */
    public record Confirmation(int replicas, Duration within) {}

    RedisReplicaAck(RedisConnection wire, Confirmation confirmation, TimeSource time) {
        this.wire = wire;
        this.confirmation = confirmation;
        this.time = time;
    }

    /** Waits until enough replicas have all of this thread's writes; returns false if too few confirm in time. */
    public boolean confirm(long deadline) throws BrokenConnectionException {
        CompletableFuture<Long> before;
        CompletableFuture<Long> mine;
        boolean asks;
        synchronized (mutex) {
            before = underWay;
            asks = gathering == null;
            mine = gathering == null ? new CompletableFuture<>() : gathering;
            gathering = mine;
        }
        if (asks) {
            time.await(deadline, before);
            ask(mine, deadline);
        }
        if (!time.await(deadline, mine)) {
            throw new BrokenConnectionException(DeliveryStatus.TIMED_OUT, null);
        }
        return mine.join() >= confirmation.replicas;
    }

    private void ask(CompletableFuture<Long> mine, long deadline) {
        synchronized (mutex) {
            underWay = mine;
            gathering = null;
        }
        try {
            RedisRequest request =
                    new RedisRequest("WAIT").add(confirmation.replicas).add(confirmation.within.toMillis());
            mine.complete((Long) wire.ask(request, deadline));
        } catch (BrokenConnectionException | RedisErrorReplyException e) {
            // Tell the callers that share this WAIT that no replica is known to have their writes.
            mine.complete(-1L);
        }
    }
}
