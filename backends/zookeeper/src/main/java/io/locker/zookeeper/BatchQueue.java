package io.locker.zookeeper;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Decides which transactions share a request, and when it is sent. Thread-safe.
 *
 * <p>If no batch is in flight, a transaction is sent at once. Otherwise transactions <em>gather</em> for a moment,
 * because callers that got their replies together tend to return together. They do not wait for the batches ahead,
 * which would cost them a further round trip, unless those have reached a limit.
 */
final class BatchQueue<T extends BatchQueue.Transaction> {
    /** A server drops the connection at a request above jute.maxbuffer, by default 1 MiB. */
    static final int MAX_BYTES = 1_000_000;

    /** A server that has this many batches to answer is busy, and larger ones cost it less. */
    static final int MAX_IN_FLIGHT = 4;

    static final Duration GATHERING = Duration.ofNanos(500_000);

    private final BiConsumer<List<T>, Runnable> sender;
    private final TimeSource time;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Queue<T> waiting = new ArrayDeque<>();

    @GuardedBy("lock")
    private int inFlight;

    @GuardedBy("lock")
    private boolean gathering;

    /** At most {@link #MAX_BYTES}, because a heartbeat waits behind all batches in flight. */
    @GuardedBy("lock")
    private long bytesInFlight;

    interface Transaction {
        /** The client that must send it. */
        Object client();

        /** Its size, at most {@link #MAX_BYTES}. */
        long bytes();

        /** Completes at the reply or the timeout. From then on, the transaction is not sent. */
        CompletableFuture<?> reply();
    }

    /** The sender must not block, and runs the given task when its batch has ended. */
    BatchQueue(BiConsumer<List<T>, Runnable> sender, TimeSource time) {
        this.sender = sender;
        this.time = time;
    }

    /** Queues or sends a transaction. The caller that begins a gathering blocks until its end. */
    void submit(T transaction) {
        if (enqueue(transaction)) {
            time.await(time.nanos() + GATHERING.toNanos(), transaction.reply());
            endGathering();
        }
        sendDueBatches();
    }

    /** Returns whether the transaction begins a gathering. */
    private boolean enqueue(T transaction) {
        synchronized (lock) {
            boolean begins = !gathering && waiting.isEmpty() && inFlight > 0 && inFlight < MAX_IN_FLIGHT;
            gathering |= begins;
            waiting.add(transaction);
            return begins;
        }
    }

    private void sendDueBatches() {
        for (List<T> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
            List<T> sent = batch;
            sender.accept(sent, () -> onEnd(sent));
        }
    }

    private void onEnd(List<T> batch) {
        synchronized (lock) {
            inFlight--;
            for (T transaction : batch) {
                bytesInFlight -= transaction.bytes();
            }
        }
        sendDueBatches();
    }

    /** A gathering holds nothing back once the connection is idle, because its thread may lack a processor. */
    private List<T> takeBatch() {
        synchronized (lock) {
            if (inFlight >= (gathering ? 1 : MAX_IN_FLIGHT)) {
                return List.of();
            }
            List<T> batch = new ArrayList<>();
            while (!waiting.isEmpty() && fits(waiting.element(), batch)) {
                T next = waiting.remove();
                if (!next.reply().isDone()) {
                    bytesInFlight += next.bytes();
                    batch.add(next);
                }
            }
            inFlight += batch.isEmpty() ? 0 : 1;
            return batch;
        }
    }

    @GuardedBy("lock")
    private boolean fits(T next, List<T> batch) {
        return bytesInFlight + next.bytes() <= MAX_BYTES
                && (batch.isEmpty() || batch.getFirst().client().equals(next.client()));
    }

    private void endGathering() {
        synchronized (lock) {
            gathering = false;
        }
    }
}
