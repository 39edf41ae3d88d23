package io.locker.internal.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writes of concurrent callers share a request and a commit. Thread-safe.
 *
 * <p>While few writes are in flight, a new one is sent at once. Otherwise it queues, and the first caller in the queue
 * sends a batch of the queued writes. Batches overlap if they spend much of their time on the network. Writes that need
 * no flush have a queue of their own. The work for one write does not grow with the number of callers.
 *
 * <p>No caller harms the others in its batch. A write that its batch certainly did not apply is sent again alone, so a
 * write that blocks or fails concerns only its own caller. A caller that is short of time takes no other write along.
 * An interrupt ends no call, and stays pending. After an unknown outcome, nothing is sent again.
 *
 * <p>Batches overlap only while one takes less than three times as long as the client's fastest request. Otherwise a
 * processor or the disk is the limit, and smaller batches would add to its work.
 *
 * <p>A virtual thread lets one of a few platform threads send its batch, because an interrupt would close its socket.
 *
 * <p>A batch has up to 64 swaps, or 24 on etcd. The client never waits for a batch to fill, so a lone caller is not
 * delayed. If the earlier requests hang, a swap on PostgreSQL or MySQL waits at most 50 ms before its batch starts
 * anyway.
 *
 * <p>On PostgreSQL and MySQL, a batch needs a stored routine, because it must take its database locks first, and then
 * read the inboxes with a later snapshot. The routine is an optional part of the schema, because running clients would
 * refuse a new version of the schema.
 *
 * <p>Batches cannot deadlock, because a batch never waits for an advisory lock or a stripe. It waits for a locked row
 * for at most 50 ms on PostgreSQL, and a second on MySQL.
 *
 * @param <R> its result
 */
public final class GroupCommit<W extends GroupCommit.Write, R> {
    /** How long after its own deadline a caller waits for another thread to report the outcome of their batch. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A write is not sent again in the last twentieth of its time, which would make a known outcome unknown. */
    private static final int RESEND_FRACTION = 20;

    /** Further batches of virtual threads wait for a platform thread, unless the store has more connections. */
    private static final int SENDING_THREADS = 8;

    /**
     * Batches that take this many round trips are limited by a processor or a disk, so more of them would be slower.
     */
    private static final int SLOW_BATCH_ROUND_TRIPS = 3;

    /** What a batch needs to know about a write. */
    public interface Write {
        /** Returns when the write's request timeout ends. */
        long deadline();

        /** Returns what the write changes. Writes with a key in common never share a batch. */
        Set<?> keys();

        /** Returns how much the write counts towards {@link Limits#size}. */
        int size();

        /** Returns whether the write's commit must wait for the disk. */
        default boolean flush() {
            return true;
        }
    }

    /** Sends requests to the store. */
    public interface Sender<W, R> {
        R sendAlone(W write);

        /**
         * Sends several writes by the first one's deadline, and returns the results by position in the list. A write
         * without a result must have changed nothing.
         */
        Map<Integer, R> sendBatch(List<W> writes);

        /** Returns, without blocking, the time of a request that needs no disk; 0 if it is unknown. */
        default long roundTripNanos() {
            return 0;
        }
    }

    /**
     * When batches are sent, and how large they get.
     *
     * @param parallelism how many writes must be in flight before further ones queue, and how many batches overlap
     * @param writes the maximum number of writes in a batch; a queue of this length is sent at once
     * @param size the maximum total size of the writes that share a batch
     * @param longestWait the time after which the queue is sent even if the writes in flight hang
     */
    public record Limits(int parallelism, int writes, int size, Duration longestWait) {}

    private final Sender<W, R> sender;
    private final Limits limits;
    private final TimeSource time;
    private final InterruptShield shield;
    private final Object mutex = new Object();
    private final Lane flushed = new Lane();
    private final Lane unflushed = new Lane();

    /** The number of callers whose batch has ended, but which have not woken up yet. */
    @GuardedBy("mutex")
    private int waking;

    /** The number of requests in flight, of both lanes. */
    @GuardedBy("mutex")
    private int requests;

    /** Creates a group commit for writes whose deadlines are times of the given clock. */
    public GroupCommit(Sender<W, R> sender, Limits limits, TimeSource time) {
        this.sender = sender;
        this.limits = limits;
        this.time = time;
        shield = new InterruptShield("locker-batch", Math.max(SENDING_THREADS, limits.parallelism()));
    }

    /** Sends a write, and returns its result or throws what the sender threw. */
    public R submit(W write) {
        Lane lane = write.flush() ? flushed : unflushed;
        Caller own = enqueueUnlessRoom(lane, write);
        if (own == null) {
            return sendAloneInTurn(lane, write);
        }
        List<Caller> batch = awaitTurn(lane, own);
        if (batch.size() == 1) {
            return sendAloneInTurn(lane, write);
        }
        if (batch.size() > 1) {
            sendBatch(lane, batch);
        }
        if (own.failure != null) {
            throw own.failure;
        }
        return own.result != null ? own.result : sender.sendAlone(write);
    }

    /**
     * Sends many writes of one caller at once, as a batch of their own, or throws what the sender threw. The caller
     * limits their number. A write is left out unless it is eligible, and its size and keys fit beside the earlier
     * ones.
     *
     * @return the results by position in the list; a write without a result has changed nothing
     */
    public Map<Integer, R> sendTogether(List<W> writes, Predicate<W> eligible) {
        List<Integer> positions = new ArrayList<>();
        Set<Object> keys = new HashSet<>();
        long size = 0;
        for (int i = 0; i < writes.size(); i++) {
            W write = writes.get(i);
            if (eligible.test(write) && fits(write, size, keys)) {
                positions.add(i);
                keys.addAll(write.keys());
                size += write.size();
            }
        }
        Map<Integer, R> results = new HashMap<>();
        if (!positions.isEmpty()) {
            List<W> batch = positions.stream().map(writes::get).toList();
            shield.call(() -> sender.sendBatch(batch))
                    .forEach((place, result) -> results.put(positions.get(place), result));
        }
        return results;
    }

    /** Returns whether a write may join a batch that has the given size and keys. */
    private boolean fits(W write, long size, Set<Object> keys) {
        return size + write.size() <= limits.size() && Collections.disjoint(keys, write.keys());
    }

    /** Returns null if the write may be sent at once, and counts it as in flight. */
    private @Nullable Caller enqueueUnlessRoom(Lane lane, W write) {
        synchronized (mutex) {
            if (lane.queue.isEmpty() && hasRoom(lane)) {
                lane.inFlight++;
                requests++;
                return null;
            }
            Caller caller = new Caller(write);
            lane.queue.add(caller);
            signalIfRoom(lane);
            return caller;
        }
    }

    /**
     * With many callers, one large batch at a time is more efficient than several small ones. Callers that are waking
     * up will send their next write at once, and the first of them would be sent alone while the others queue.
     */
    @GuardedBy("mutex")
    private boolean hasRoom(Lane lane) {
        int callers = flushed.callers() + unflushed.callers();
        return waking == 0 && lane.inFlight < (callers > 2 * limits.parallelism() ? 1 : limits.parallelism());
    }

    /**
     * Returns whether the queue is sent beside the batches in flight. It must have its share of the callers, or a few
     * would take all connections. More callers than a batch can take overlap by filling their batches.
     */
    @GuardedBy("mutex")
    private boolean mayOverlap(Lane lane) {
        int callers = flushed.callers() + unflushed.callers() + waking;
        return requests < limits.parallelism()
                && callers <= limits.writes()
                && lane.queue.size() >= Math.max(2, callers / limits.parallelism())
                && lane.batchNanos < SLOW_BATCH_ROUND_TRIPS * sender.roundTripNanos();
    }

    @GuardedBy("mutex")
    private void signalIfRoom(Lane lane) {
        if (!lane.queue.isEmpty() && (hasRoom(lane) || mayOverlap(lane) || lane.queue.size() >= limits.writes())) {
            Caller first = lane.queue.iterator().next();
            if (!first.hasTurn) {
                first.hasTurn = true;
                first.signal.release();
            }
        }
    }

    /** Returns the batch that this caller must send; empty once another caller has sent its write. */
    private List<Caller> awaitTurn(Lane lane, Caller own) {
        List<Caller> batch = null;
        long longestWait = limits.longestWait().toNanos();
        while (batch == null) {
            long now = time.nanos();
            long wakeAt = now + Math.min(longestWait, own.timeLeft(now) + GRACE_NANOS);
            Uninterruptibly.until(time, wakeAt, nanos -> own.signal.tryAcquire(nanos, TimeUnit.NANOSECONDS));
            batch = afterWait(lane, own);
            longestWait = Long.MAX_VALUE;
        }
        return batch;
    }

    /** Returns the result of {@link #awaitTurn}, or null if the write is in another caller's batch. */
    private @Nullable List<Caller> afterWait(Lane lane, Caller own) {
        synchronized (mutex) {
            return resume(lane, own);
        }
    }

    @GuardedBy("mutex")
    private @Nullable List<Caller> resume(Lane lane, Caller own) {
        try {
            if (own.finished) {
                waking--;
                return List.of();
            }
            if (lane.queue.remove(own)) {
                // After the longest wait, any caller sends the queue, because the first one's thread may not be
                // running.
                return takeBatch(lane, own);
            }
            if (own.timeLeft(time.nanos()) + GRACE_NANOS <= 0) {
                own.gaveUp = true;
                throw new OutcomeUnknownException(
                        "The store did not confirm a write within the request timeout.", null);
            }
            return null;
        } finally {
            signalIfRoom(flushed);
            signalIfRoom(unflushed);
        }
    }

    /** Looks only at the front of the queue, because a long one may have no further write that fits. */
    @GuardedBy("mutex")
    private List<Caller> takeBatch(Lane lane, Caller own) {
        long now = time.nanos();
        List<Caller> batch = new ArrayList<>(List.of(own));
        Set<Object> keys = new HashSet<>(own.write.keys());
        long size = own.write.size();
        Iterator<Caller> queue = lane.queue.iterator();
        for (int seen = 0; seen < 2 * limits.writes() && queue.hasNext() && batch.size() < limits.writes(); seen++) {
            Caller next = queue.next();
            if (next.acceptsDeadlineOf(own, now) && fits(next.write, size, keys)) {
                queue.remove();
                batch.add(next);
                keys.addAll(next.write.keys());
                size += next.write.size();
            }
        }
        lane.inFlight += batch.size();
        requests++;
        return batch;
    }

    private R sendAloneInTurn(Lane lane, W write) {
        try {
            return sender.sendAlone(write);
        } finally {
            finish(lane, List.of());
        }
    }

    private void sendBatch(Lane lane, List<Caller> batch) {
        boolean answered = false;
        long sentAt = time.nanos();
        try {
            List<W> writes = batch.stream().map(caller -> caller.write).toList();
            Map<Integer, R> results = shield.call(() -> sender.sendBatch(writes));
            results.forEach((position, result) -> batch.get(position).result = result);
            answered = true;
        } catch (LockException e) {
            long now = time.nanos();
            for (Caller caller : batch) {
                boolean resend = e.effect() == LockException.Effect.NOTHING_CHANGED
                        && caller.timeLeft(now) > caller.timeLeft(caller.queuedAt) / RESEND_FRACTION;
                caller.failure = resend ? null : e;
            }
            answered = true;
        } finally {
            lane.batchNanos = time.nanos() - sentAt;
            List<Caller> others = batch.subList(1, batch.size());
            if (!answered) {
                LockException unknown = new OutcomeUnknownException("The thread that sent the write failed.", null);
                others.forEach(other -> other.failure = unknown);
            }
            finish(lane, others);
        }
    }

    /** Ends the request of this thread's write, and wakes the other callers of that request. */
    private void finish(Lane lane, List<Caller> others) {
        synchronized (mutex) {
            lane.inFlight -= others.size() + 1;
            requests--;
            for (Caller other : others) {
                other.finished = true;
                waking += other.gaveUp ? 0 : 1;
            }
            signalIfRoom(flushed);
            signalIfRoom(unflushed);
        }
        others.forEach(other -> other.signal.release());
    }

    /** The queued writes of one kind, and the number in flight. */
    private final class Lane {
        private final Set<Caller> queue = new LinkedHashSet<>();
        private int inFlight;

        /** How long the latest batch took. */
        private volatile long batchNanos;

        int callers() {
            return queue.size() + inFlight;
        }
    }

    /** A thread whose write has queued. The signal says that it has a batch to send, or that its batch has ended. */
    private final class Caller {
        private final W write;
        private final long queuedAt = time.nanos();
        private final Semaphore signal = new Semaphore(0);
        private boolean hasTurn;
        private boolean finished;
        private boolean gaveUp;
        private @Nullable R result;
        private @Nullable LockException failure;

        Caller(W write) {
            this.write = write;
        }

        long timeLeft(long now) {
            return write.deadline() - now;
        }

        /** A batch has its sender's deadline. That must not halve a write's time, or outlast an earlier caller. */
        boolean acceptsDeadlineOf(Caller sending, long now) {
            long batchTime = sending.timeLeft(now);
            return timeLeft(now) / 2 <= batchTime
                    && (queuedAt - sending.queuedAt >= 0 || batchTime < timeLeft(now) + GRACE_NANOS);
        }
    }
}
