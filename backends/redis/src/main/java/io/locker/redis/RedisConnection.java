package io.locker.redis;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.locker.redis.BrokenConnectionException.DeliveryStatus;
import io.locker.spi.TimeSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One connection, shared by many threads. A failure is permanent: Lettuce's automatic reconnect is disabled, because it
 * would also resend unanswered requests.
 */
final class RedisConnection implements AutoCloseable {
    private static final long MAX_IDLE = TimeUnit.SECONDS.toNanos(30);

    /** Far below the idle limits of firewalls and proxies, and above the default intervals of polls and heartbeats. */
    private static final long TRUSTED_IDLE = TimeUnit.SECONDS.toNanos(10);

    private static final long CHECK_TIMEOUT = TimeUnit.SECONDS.toNanos(1);

    private final StatefulRedisConnection<byte[], byte[]> connection;
    private final TimeSource time;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicInteger users = new AtomicInteger();
    private volatile boolean retired;
    private volatile long lastSent;
    private volatile long lastUsed;

    /** Keeps ASKING and its request together; null if this connection does not send ASKING. */
    private final @Nullable ReentrantLock pairs;

    RedisConnection(StatefulRedisConnection<byte[], byte[]> connection, TimeSource time) {
        this(connection, time, null);
    }

    private RedisConnection(
            StatefulRedisConnection<byte[], byte[]> connection, TimeSource time, @Nullable ReentrantLock pairs) {
        this.connection = connection;
        this.time = time;
        this.pairs = pairs;
        lastSent = time.nanos();
        lastUsed = lastSent;
    }

    /**
     * Returns a view of this connection that sends ASKING before each request. A cluster node that is importing the
     * slot serves only such requests.
     */
    RedisConnection asking() {
        return new RedisConnection(connection, time, new ReentrantLock());
    }

    boolean isBroken() {
        return closed.get() || !connection.isOpen();
    }

    /** Returns whether new work may begin, without a {@link #check}. */
    boolean isReady() {
        return !retired && !isBroken() && (users.get() > 0 || time.nanos() - lastUsed < TRUSTED_IDLE);
    }

    /**
     * Returns whether new work may begin, and pings a connection that was idle. A firewall may have dropped it without
     * notice, which would leave the outcome of a write unknown. The ping leaves most of the time for a new connection.
     */
    boolean check(long deadline) {
        if (isReady()) {
            return true;
        }
        if (retired || isBroken()) {
            return false;
        }
        long now = time.nanos();
        try {
            Object unused = ask(new RedisRequest("PING"), now + Math.min(CHECK_TIMEOUT, (deadline - now) / 3));
        } catch (BrokenConnectionException e) {
            return false;
        } catch (RedisErrorReplyException e) {
            // An error reply also shows that the connection works.
        }
        lastUsed = time.nanos();
        return true;
    }

    /** Keeps a retired connection open until the matching {@link #endWork}. */
    void beginWork() throws BrokenConnectionException {
        users.incrementAndGet();
        if (retired) {
            endWork();
            throw new BrokenConnectionException(
                    DeliveryStatus.NOT_SENT, new RedisException("The connection was replaced."));
        }
    }

    void endWork() {
        lastUsed = time.nanos();
        if (users.decrementAndGet() == 0 && retired) {
            close();
        }
    }

    /** Refuses new work, and closes the connection when the work in progress has ended. */
    void retire() {
        retired = true;
        if (users.get() == 0) {
            close();
        }
    }

    /** Pings an idle connection, so that no firewall drops it, and closes it if it stays silent. Does not block. */
    void keepAlive(long timeout) {
        long now = time.nanos();
        if (now - lastSent >= MAX_IDLE && !isBroken()) {
            PendingRedisRequest ping = new PendingRedisRequest(new RedisRequest("PING"));
            TimeSource.Timer timer = time.at(now + timeout, this::close);
            var unused = ping.whenComplete((reply, failure) -> timer.cancel());
            send(ping);
        }
    }

    /**
     * Sends a request and waits for its answer, on the thread of the caller.
     *
     * @throws RedisErrorReplyException if the server replies with an error
     */
    @Nullable
    Object ask(RedisRequest request, long deadline) throws BrokenConnectionException, RedisErrorReplyException {
        PendingRedisRequest call = new PendingRedisRequest(request);
        send(call);
        return await(call, deadline);
    }

    /** Waits for the answer to a request, which another thread may send. */
    @Nullable
    Object await(PendingRedisRequest call, long deadline) throws BrokenConnectionException, RedisErrorReplyException {
        if (isBroken()) {
            // Lettuce may hold back a request that races with the close, for a reconnect that never happens.
            call.completeExceptionally(new RedisException("The connection is closed."));
        }
        if (!time.await(deadline, call)) {
            close();
            throw new BrokenConnectionException(
                    DeliveryStatus.TIMED_OUT, new TimeoutException("No response arrived in time."));
        }
        Throwable failure = call.isCompletedExceptionally()
                ? call.handle((done, failed) -> failed).join()
                : null;
        if (failure instanceof RedisCommandExecutionException refused) {
            throw new RedisErrorReplyException(String.valueOf(refused.getMessage()));
        }
        if (failure != null) {
            RedisErrors.rethrowBug(failure);
            throw new BrokenConnectionException(
                    call.withhold() ? DeliveryStatus.NOT_SENT : DeliveryStatus.CUT_OFF, failure);
        }
        return call.said();
    }

    void send(PendingRedisRequest call) {
        lastSent = time.nanos();
        if (pairs == null) {
            connection.dispatch(call);
            return;
        }
        pairs.lock();
        try {
            // The reply to ASKING is ignored: if it fails, the request itself is refused.
            connection.dispatch(new PendingRedisRequest(new RedisRequest("ASKING")));
            connection.dispatch(call);
        } finally {
            pairs.unlock();
        }
    }

    /** Returns this connection as a pub/sub connection, provided that it was opened as one. */
    StatefulRedisPubSubConnection<byte[], byte[]> hearing() {
        if (connection instanceof StatefulRedisPubSubConnection<byte[], byte[]> hearing) {
            return hearing;
        }
        throw new IllegalStateException("The connection is not a pub/sub connection.");
    }

    /** Closes the connection without waiting. Requests in flight fail. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            var unused = connection.closeAsync();
        }
    }
}
