package io.locker.redis.connection;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.RespStream;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets many callers share one stream, and do its I/O on their own threads. Thread-safe.
 *
 * <p>One waiting caller at a time is the <em>leader</em>. It writes all queued requests, without waiting for earlier
 * replies, and reads the replies in order. The other callers are <em>followers</em>, which sleep until their reply is
 * there. When the leader has its own reply, it wakes a follower to succeed it. A lone caller therefore involves no
 * other thread.
 *
 * <p>Followers that were woken together often send their next requests at once. Until all of them have resumed, new
 * requests <em>gather</em> in the queue, so that they share one write and one wake-up of the leader. They gather only
 * while a reply is outstanding, so a thread that gets no processor delays the others by one round trip at most.
 *
 * <p>A virtual thread never leads, because all followers would depend on its getting a carrier thread. A platform
 * thread stands in for it.
 */
final class RedisPipeline {
    private static final long STAND_IN_IDLE_SECONDS = 10;
    private static final RedisRequest ASKING = new RedisRequest("ASKING");

    private final RespStream stream;
    private final TimeSource time;
    private final Queue<PendingRedisRequest> unsent = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean hasLeader = new AtomicBoolean();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final ThreadPoolExecutor standIn;

    /** The followers that may lead. One that has left stays until a leader passes it, so that no thread searches. */
    private final Queue<Follower> successors = new ConcurrentLinkedQueue<>();

    /** The number of platform threads that have been woken for their reply, but have not resumed yet. */
    private final AtomicInteger waking = new AtomicInteger();

    /** Used only by the leader. */
    private final Queue<PendingRedisRequest> unanswered = new ArrayDeque<>();

    /** The requests of one read, whose callers the leader wakes together. */
    private final Queue<PendingRedisRequest> answered = new ArrayDeque<>();

    /** Whether the leader must be woken for a new request. */
    private volatile boolean leaderWaits;

    /** Whether {@link #unanswered} has any request. */
    private volatile boolean expectsReply;

    private volatile boolean asking;

    private static final class Follower {
        private final Thread thread = Thread.currentThread();
        private final PendingRedisRequest call;
        private final boolean mayLead;
        private final AtomicBoolean waiting = new AtomicBoolean(true);

        Follower(PendingRedisRequest call, boolean mayLead) {
            this.call = call;
            this.mayLead = mayLead;
        }
    }

    RedisPipeline(RespStream stream, TimeSource time) {
        this.stream = stream;
        this.time = time;
        standIn = new ThreadPoolExecutor(
                1,
                1,
                STAND_IN_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> DaemonThreads.create("locker-redis-io", task),
                new ThreadPoolExecutor.DiscardPolicy());
        standIn.allowCoreThreadTimeOut(true);
    }

    /** Sends ASKING before each further request. Its reply is ignored: if it fails, the request is refused. */
    void sendAsking() {
        asking = true;
    }

    /** Queues a request. It is written while any thread calls {@link #await} or {@link #poll}. */
    void add(PendingRedisRequest call) {
        unsent.add(call);
        wakeLeaderToWrite();
    }

    private void wakeLeaderToWrite() {
        if (leaderWaits && shouldWrite()) {
            stream.wakeUp();
        }
    }

    private boolean shouldWrite() {
        return !unsent.isEmpty() && !(expectsReply && waking.get() > 0);
    }

    /**
     * Waits until a request has its reply, the pipeline has failed, or the deadline has passed. An interrupt does not
     * end the wait, and the interrupt status is preserved.
     */
    void await(PendingRedisRequest call, long deadline) {
        if (Thread.currentThread().isVirtual()) {
            standIn.execute(() -> standInFor(call, deadline));
            follow(new Follower(call, false), deadline);
        } else if (!isOver(call) && (tryToLead() || follow(new Follower(call, true), deadline))) {
            lead(call, deadline);
        }
    }

    /** A failure wakes only platform threads, so the stand-in passes it on. */
    private void standInFor(PendingRedisRequest call, long deadline) {
        try {
            await(call, deadline);
        } finally {
            if (isOver(call)) {
                call.wakeCallers();
            }
        }
    }

    /** Writes and reads what is possible without waiting, unless another thread is doing so. */
    void poll() {
        if (failure() == null && tryToLead()) {
            lead(null, 0);
        }
    }

    private boolean isOver(PendingRedisRequest call) {
        return call.isDone() || failure() != null;
    }

    private boolean tryToLead() {
        return hasLeader.compareAndSet(false, true);
    }

    /** Sleeps while another thread leads, and returns whether this thread has become the leader. */
    private boolean follow(Follower self, long deadline) {
        boolean interrupted = false;
        // A leader changes the state before it looks for followers, and a follower enlists before it checks the state.
        self.call.addWakeUp(() -> wakeFinished(self));
        if (self.mayLead) {
            successors.add(self);
        }
        try {
            while (!isOver(self.call)) {
                if (self.mayLead && tryToLead()) {
                    return true;
                }
                long left = deadline - time.nanos();
                if (left <= 0) {
                    break;
                }
                LockSupport.parkNanos(self.call, left);
                interrupted |= Thread.interrupted();
            }
            return false;
        } finally {
            boolean wasWoken = !self.waiting.getAndSet(false);
            if (wasWoken && self.mayLead) {
                waking.decrementAndGet();
                wakeLeaderToWrite();
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Does the I/O until the given request is over; without one, only what is possible at once. */
    private void lead(@Nullable PendingRedisRequest call, long deadline) {
        try {
            // No thread watches an idle connection. If the server has closed it, no request may count as sent.
            boolean more = true;
            while (more) {
                more = receive(0) && unanswered.isEmpty();
            }
            transmit();
            if (call != null) {
                exchange(call, deadline);
            }
        } catch (IOException | RuntimeException e) {
            fail(e);
        } catch (Error e) {
            // The stream may have stopped in the middle of a request or a reply.
            fail(e);
            throw e;
        } finally {
            hasLeader.set(false);
            wakeSuccessor();
        }
    }

    private void exchange(PendingRedisRequest call, long deadline) throws IOException {
        while (!isOver(call)) {
            long left = deadline - time.nanos();
            leaderWaits = true;
            receive(stream.isFlushed() && shouldWrite() ? 0 : left);
            if (left <= 0 || call.isDone()) {
                return;
            }
            transmit();
        }
    }

    /** While a write is stuck, later requests stay in the queue, where they certainly have not been sent. */
    private void transmit() throws IOException {
        if (stream.isFlushed() && failure() == null && shouldWrite()) {
            for (PendingRedisRequest call = unsent.poll(); call != null; call = unsent.poll()) {
                if (call.beginWrite()) {
                    if (asking) {
                        append(new PendingRedisRequest(ASKING));
                    }
                    append(call);
                }
            }
        }
        stream.flush();
    }

    private void append(PendingRedisRequest call) {
        stream.append(call.seal());
        unanswered.add(call);
        expectsReply = true;
    }

    /** Reads once, completes the requests whose replies have arrived, and returns whether it has read anything. */
    private boolean receive(long nanos) throws IOException {
        boolean arrived = stream.receive(nanos);
        leaderWaits = false;
        if (!arrived) {
            return false;
        }
        for (RedisReply reply = stream.next(); reply != null; reply = stream.next()) {
            PendingRedisRequest call = unanswered.poll();
            if (call == null) {
                // This is how Redis refuses a new connection.
                throw new IOException("The server sent a reply without a request.", reply.error());
            }
            call.complete(reply);
            answered.add(call);
        }
        expectsReply = !unanswered.isEmpty();
        for (PendingRedisRequest call = answered.poll(); call != null; call = answered.poll()) {
            call.wakeCallers();
        }
        return true;
    }

    /** A follower that has already stopped waiting is not counted, because it would never count down. */
    private void wakeFinished(Follower follower) {
        if (follower.waiting.getAndSet(false)) {
            if (follower.mayLead) {
                waking.incrementAndGet();
            }
            LockSupport.unpark(follower.thread);
        }
    }

    private void wakeSuccessor() {
        if (successors.isEmpty()) {
            return;
        }
        for (Iterator<Follower> queued = successors.iterator(); queued.hasNext(); ) {
            Follower follower = queued.next();
            if (!follower.waiting.get()) {
                queued.remove();
            } else if (!follower.call.isDone()) {
                LockSupport.unpark(follower.thread);
                return;
            }
        }
    }

    /** Returns why the pipeline has become unusable; null if it has not. */
    @Nullable
    Throwable failure() {
        return failure.get();
    }

    /** Closes the stream and ends all waits. Only the first call has an effect. */
    void fail(Throwable why) {
        if (failure.compareAndSet(null, why)) {
            stream.close();
            standIn.shutdown();
            successors.forEach(this::wakeFinished);
        }
    }
}
