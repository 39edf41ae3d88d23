package io.locker.redis.connection;

import io.locker.redis.connection.BrokenConnectionException.DeliveryStatus;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.RespStream;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One connection, shared by many threads. A failure is permanent, and no request is ever sent twice.
 *
 * <p>{@code PendingRedisRequest} records when a request is taken for writing. A failure before that has changed
 * nothing; after it, the outcome is unknown. A timeout closes the connection, so nothing is sent later. No thread
 * watches an idle connection, so a caller first asks the selector whether the server has closed it.
 */
public final class RedisConnection implements AutoCloseable {
    private static final long MAX_IDLE = TimeUnit.SECONDS.toNanos(30);

    /** Far below the idle limits of firewalls and proxies, and above the default intervals of polls and heartbeats. */
    private static final long TRUSTED_IDLE = TimeUnit.SECONDS.toNanos(10);

    private static final long CHECK_TIMEOUT = TimeUnit.SECONDS.toNanos(1);

    private final RespStream stream;
    private final RedisPipeline pipeline;
    private final TimeSource time;
    private final AtomicInteger users = new AtomicInteger();
    private volatile boolean retired;
    private volatile long lastSent;
    private volatile long lastUsed;
    private volatile @Nullable PendingRedisRequest lastPing;

    RedisConnection(RespStream stream, TimeSource time) {
        this.stream = stream;
        this.time = time;
        pipeline = new RedisPipeline(stream, time);
        lastSent = time.nanos();
        lastUsed = lastSent;
    }

    /** Sends ASKING before each further request. A cluster node that is importing the slot serves only those. */
    public void sendAsking() {
        pipeline.sendAsking();
    }

    /** Returns whether the connection is known to have failed. A close by the server shows only at the next use. */
    public boolean isBroken() {
        return pipeline.failure() != null;
    }

    /** Returns whether new work may begin, without a {@link #check}. */
    public boolean isReady() {
        return !retired && !isBroken() && (users.get() > 0 || time.nanos() - lastUsed < TRUSTED_IDLE);
    }

    /**
     * Returns whether new work may begin, and pings a connection that was idle. A firewall may have dropped it without
     * notice, which would leave the outcome of a write unknown. The ping leaves most of the time for a new connection.
     */
    public boolean check(long deadline) {
        if (isReady()) {
            return true;
        }
        if (retired || isBroken()) {
            return false;
        }
        long now = time.nanos();
        try {
            ask(new RedisRequest("PING"), now + Math.min(CHECK_TIMEOUT, (deadline - now) / 3));
        } catch (BrokenConnectionException e) {
            return false;
        } catch (RedisErrorReplyException e) {
            // An error reply also shows that the connection works.
        }
        lastUsed = time.nanos();
        return true;
    }

    /** Keeps a retired connection open until the matching {@link #endWork}. */
    public void beginWork() throws BrokenConnectionException {
        users.incrementAndGet();
        if (retired) {
            endWork();
            throw new BrokenConnectionException(
                    DeliveryStatus.NOT_SENT, new IOException("The connection was replaced."));
        }
    }

    public void endWork() {
        lastUsed = time.nanos();
        if (users.decrementAndGet() == 0 && retired) {
            close();
        }
    }

    /** Refuses new work, and closes the connection when the work in progress has ended. */
    public void retire() {
        retired = true;
        if (users.get() == 0) {
            close();
        }
    }

    /**
     * Pings an idle connection, so that no firewall drops it, and retires it if an earlier ping has had no reply within
     * the timeout. Also sends and receives other requests that no caller waits for. Does not block.
     */
    public void keepAlive(long timeout) {
        pipeline.poll();
        long idle = time.nanos() - lastSent;
        PendingRedisRequest ping = lastPing;
        if (ping != null && !ping.isDone() && idle >= timeout) {
            retire();
        } else if (idle >= MAX_IDLE) {
            lastPing = send(new RedisRequest("PING"));
            pipeline.poll();
        }
    }

    /**
     * Sends a request and waits for its reply.
     *
     * @throws RedisErrorReplyException if the server replies with an error
     */
    public @Nullable Object ask(RedisRequest request, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        return await(send(request), deadline);
    }

    /** Queues a request, which is sent when any caller waits for a reply. */
    public PendingRedisRequest send(RedisRequest request) {
        PendingRedisRequest call = new PendingRedisRequest(request);
        send(call);
        return call;
    }

    public void send(PendingRedisRequest call) {
        lastSent = time.nanos();
        pipeline.add(call);
    }

    /** Waits for the reply to a request, which another thread may have queued. A timeout closes the connection. */
    public @Nullable Object await(PendingRedisRequest call, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        pipeline.await(call, deadline);
        RedisReply reply = call.reply();
        if (reply == null) {
            throw unanswered(call);
        }
        RedisErrorReplyException error = reply.error();
        if (error != null) {
            throw error;
        }
        return reply.said();
    }

    private BrokenConnectionException unanswered(PendingRedisRequest call) {
        Throwable failure = pipeline.failure();
        if (failure == null) {
            close();
            return new BrokenConnectionException(
                    DeliveryStatus.TIMED_OUT, new TimeoutException("No response arrived in time."));
        }
        RedisErrors.rethrowBug(failure);
        return new BrokenConnectionException(
                call.withhold() ? DeliveryStatus.NOT_SENT : DeliveryStatus.CUT_OFF, failure);
    }

    /** Returns the stream, for pub/sub. All requests must have their replies, and no further one may be sent. */
    public RespStream stream() {
        return stream;
    }

    /** Closes the connection without waiting. Requests in flight fail. */
    @Override
    public void close() {
        if (!isBroken()) {
            pipeline.fail(new IOException("The connection is closed."));
        }
    }
}
