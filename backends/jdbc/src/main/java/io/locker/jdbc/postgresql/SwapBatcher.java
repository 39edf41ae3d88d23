package io.locker.jdbc.postgresql;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the swaps of threads that would wait for a connection, so that they share a round trip and a commit.
 *
 * <p>While few swaps are under way, a new one is sent at once. Otherwise it queues, and the first in the queue sends
 * the whole queue, as it is when that caller wakes up, on its own thread. Releases that need no flush have a queue of
 * their own, and are sent while the others wait for the disk. A swap that its batch did not carry out is sent again
 * alone, so a lock that blocks or fails concerns only its own caller. An interrupt does not end a call, and the
 * thread's interrupt status is preserved.
 */
final class SwapBatcher {
    /** Each swap takes an advisory lock, and this is PostgreSQL's usual {@code max_locks_per_transaction}. */
    private static final int LARGEST_BATCH = 64;

    /**
     * One swap to send.
     *
     * @param swap what to write
     * @param flush whether its commit has to wait for the disk
     * @param deadline when its request timeout ends, by {@link System#nanoTime}
     */
    record SwapRequest(Swap swap, boolean flush, long deadline) {}

    /** Performs the round trips. */
    interface Sender {
        /** Sends a single swap, which waits on the server until its lock is available. */
        SwapResult sendAlone(SwapRequest request);

        /**
         * Sends swaps of different locks by the first one's deadline, and returns the results of those that did not
         * have to wait.
         */
        Map<LockName, SwapResult> sendBatch(List<SwapRequest> requests);
    }

    private final Sender sender;
    private final int parallelism;
    private final long longestWait;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Lane flushed = new Lane();
    private final Lane unflushed = new Lane();

    /** The number of callers that have their result but have not woken up yet. */
    private int waking;

    /**
     * Creates a batcher.
     *
     * @param sender performs the round trips
     * @param parallelism how many swaps must be in flight before further ones queue
     * @param longestWait the time after which the queue is sent even if the swaps in flight hang
     */
    SwapBatcher(Sender sender, int parallelism, Duration longestWait) {
        this.sender = sender;
        this.parallelism = parallelism;
        this.longestWait = longestWait.toNanos();
    }

    SwapResult swap(SwapRequest request) {
        Caller own = new Caller(request);
        Lane lane = request.flush() ? flushed : unflushed;
        guarded(() -> {
            lane.queue.add(own);
            callSenderIfRoom(lane);
        });
        List<Caller> batch = awaitTurn(lane, own);
        if (!batch.isEmpty()) {
            send(lane, batch);
        }
        if (own.failure != null) {
            throw own.failure;
        }
        return own.result != null ? own.result : sender.sendAlone(request);
    }

    /** Returns the batch that this caller must send; empty once another caller has sent its swap, or none will. */
    private List<Caller> awaitTurn(Lane lane, Caller own) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    if (own.signal.await(longestWait, TimeUnit.NANOSECONDS)) {
                        return onSignal(lane, own);
                    } else if (leavesStalledQueue(lane, own)) {
                        return List.of();
                    }
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * A caller that has queued for too long signals the first in the queue. If that thread does not run, the caller
     * sends alone.
     */
    private boolean leavesStalledQueue(Lane lane, Caller own) {
        mutex.lock();
        try {
            if (!lane.queue.contains(own)) {
                return false;
            }
            Caller first = lane.queue.element();
            boolean stalled = first.equals(own.lastSignalled) && !first.equals(own);
            own.lastSignalled = first;
            first.signal.countDown();
            return stalled && lane.queue.remove(own);
        } finally {
            mutex.unlock();
        }
    }

    private List<Caller> onSignal(Lane lane, Caller own) {
        mutex.lock();
        try {
            List<Caller> batch = List.of();
            if (own.equals(lane.queue.peek())) {
                batch = takeBatch(lane);
            } else {
                waking--;
            }
            callSenderIfRoom(flushed);
            callSenderIfRoom(unflushed);
            return batch;
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Signals the first queued caller if a batch may be sent. With many callers, one large batch at a time is more
     * efficient than several small ones. Callers that are just waking up will send their next swap at once, and the
     * first of them would be sent alone while the others queue.
     */
    private void callSenderIfRoom(Lane lane) {
        int callers = flushed.callers() + unflushed.callers() + waking;
        int room = callers > 2 * parallelism ? 1 : parallelism;
        boolean hasRoom = lane.underWay < room && waking == 0;
        if (!lane.queue.isEmpty() && (hasRoom || lane.queue.size() >= LARGEST_BATCH)) {
            lane.queue.element().signal.countDown();
        }
    }

    private static List<Caller> takeBatch(Lane lane) {
        Deque<Caller> queue = lane.queue;
        List<Caller> batch = new ArrayList<>();
        Set<LockName> names = new HashSet<>();
        while (!queue.isEmpty()
                && batch.size() < LARGEST_BATCH
                && names.add(queue.element().request.swap().name())) {
            batch.add(queue.remove());
        }
        lane.underWay += batch.size();
        return batch;
    }

    private void send(Lane lane, List<Caller> batch) {
        boolean answered = false;
        try {
            if (batch.size() == 1) {
                batch.get(0).result = sender.sendAlone(batch.get(0).request);
            } else {
                sendTogether(batch);
            }
            answered = true;
        } finally {
            guarded(() -> {
                lane.underWay -= batch.size();
                waking += batch.size() - 1;
                callSenderIfRoom(lane);
            });
            for (Caller other : batch.subList(1, batch.size())) {
                if (!answered) {
                    other.failure = new OutcomeUnknownException(
                            "The thread that sent the write failed. name="
                                    + other.request.swap().name().value(),
                            null);
                }
                other.signal.countDown();
            }
        }
    }

    private void sendTogether(List<Caller> batch) {
        List<SwapRequest> requests =
                batch.stream().map(caller -> caller.request).toList();
        try {
            Map<LockName, SwapResult> results = sender.sendBatch(requests);
            batch.forEach(
                    caller -> caller.result = results.get(caller.request.swap().name()));
        } catch (LockException e) {
            boolean goAlone = e.effect() == LockException.Effect.NOTHING_CHANGED
                    && System.nanoTime() - requests.get(0).deadline() < 0;
            if (!goAlone) {
                batch.forEach(caller -> caller.failure = e);
            }
        }
    }

    private void guarded(Runnable act) {
        mutex.lock();
        try {
            act.run();
        } finally {
            mutex.unlock();
        }
    }

    /** The waiting swaps of one kind, and the number in flight. */
    private static final class Lane {
        private final Deque<Caller> queue = new ArrayDeque<>();
        private int underWay;

        int callers() {
            return queue.size() + underWay;
        }
    }

    /** A thread with its swap. The signal says that it has a batch to send, or that its batch is over. */
    private static final class Caller {
        private final SwapRequest request;
        private final CountDownLatch signal = new CountDownLatch(1);
        private @Nullable Caller lastSignalled;
        private @Nullable SwapResult result;
        private @Nullable LockException failure;

        Caller(SwapRequest request) {
            this.request = request;
        }
    }
}
