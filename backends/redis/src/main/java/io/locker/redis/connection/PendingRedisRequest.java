package io.locker.redis.connection;

import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A request in a {@link RedisPipeline}, which tracks whether it may have left this process. */
public class PendingRedisRequest {
    private final RedisRequest request;
    private final AtomicReference<Fate> fate = new AtomicReference<>(Fate.QUEUED);
    private final Queue<Runnable> wakeUps = new ConcurrentLinkedQueue<>();
    private volatile @Nullable RedisReply reply;

    /** The thread that writes and a caller that gives up race to end {@link #QUEUED}; the first one decides. */
    private enum Fate {
        QUEUED,
        WRITTEN,
        WITHHELD
    }

    public PendingRedisRequest(RedisRequest request) {
        this.request = request;
    }

    /** Returns the request to write. Called at most once, after {@link #beginWrite} has succeeded. */
    public RedisRequest seal() {
        return request;
    }

    /** Records that the request may be sent from now on; returns false if it has been withheld. */
    final boolean beginWrite() {
        return fate.compareAndSet(Fate.QUEUED, Fate.WRITTEN);
    }

    /** Prevents the request from ever being sent; returns false if it is too late for that. */
    final boolean withhold() {
        return fate.compareAndSet(Fate.QUEUED, Fate.WITHHELD) || fate.get() == Fate.WITHHELD;
    }

    /** Called by the thread that has read the reply, which other callers are waiting for. */
    public void complete(RedisReply received) {
        reply = received;
    }

    /** Returns the server's reply; null if none has arrived. */
    final @Nullable RedisReply reply() {
        return reply;
    }

    /** Adds a task that wakes a caller. The caller must check for the reply afterwards. */
    final void addWakeUp(Runnable wakeUp) {
        wakeUps.add(wakeUp);
    }

    /** Wakes the callers that wait for this request. */
    final void wakeCallers() {
        for (Runnable wakeUp = wakeUps.poll(); wakeUp != null; wakeUp = wakeUps.poll()) {
            wakeUp.run();
        }
    }

    boolean isDone() {
        return reply != null;
    }
}
