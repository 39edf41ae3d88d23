package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Counts batches on one thread. A test says what happens during a gathering, and when a batch ends. */
final class BatchQueueTest {
    private final List<Integer> batchSizes = new ArrayList<>();
    private final Queue<Runnable> ends = new ArrayDeque<>();
    private final BatchQueue<Write> queue = new BatchQueue<>(this::send, new ScriptedTime());
    private Runnable duringGathering = () -> {};
    private int gatherings;
    private int replyChecks;

    @Test
    void aLoneCallerNeverWaits() {
        submit(1);
        ends.remove().run();
        submit(1);

        assertThat(batchSizes).containsExactly(1, 1);
        assertThat(gatherings).isZero();
    }

    @Test
    void concurrentCallersShareABatchThatDoesNotWaitForTheOneAhead() {
        duringGathering = () -> submit(14);

        submit(2);

        assertThat(batchSizes).containsExactly(1, 15);
    }

    @Test
    void aPendingBatchIsSentWhenTheLastBatchInFlightEnds() {
        duringGathering = () -> {
            submit(2);
            ends.remove().run();
            assertThat(batchSizes).containsExactly(1, 3);
        };

        submit(2);

        assertThat(batchSizes).containsExactly(1, 3);
    }

    @Test
    void aBusyServerGetsFewerAndLargerBatches() {
        submit(20);
        assertThat(batchSizes).containsExactly(1, 1, 1, 1);

        ends.remove().run();

        assertThat(batchSizes).containsExactly(1, 1, 1, 1, 16);
    }

    @Test
    void aBatchNeverMixesClientsAndOmitsTimedOutWrites() {
        duringGathering = () -> {
            Write timedOut = new Write("client", 1);
            queue.submit(timedOut);
            timedOut.reply.complete(true);
            submit(1);
            queue.submit(new Write("its replacement", 1));
        };

        submit(2);

        assertThat(batchSizes).containsExactly(1, 2, 1);
    }

    @Test
    void aLongQueueIsScannedOnceAndBytesInFlightStayLimited() {
        for (int i = 0; i < 10_000; i++) {
            queue.submit(new Write("client", BatchQueue.MAX_BYTES / 2));
        }
        assertThat(ends).hasSize(2);
        replyChecks = 0;

        while (!ends.isEmpty()) {
            ends.remove().run();
        }

        assertThat(batchSizes).hasSize(10_000);
        assertThat(replyChecks).isLessThanOrEqualTo(10_000);
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            queue.submit(new Write("client", 1));
        }
    }

    private void send(List<Write> batch, Runnable end) {
        batchSizes.add(batch.size());
        ends.add(end);
    }

    private final class Write implements BatchQueue.Transaction {
        private final CompletableFuture<Boolean> reply = new CompletableFuture<>();
        private final String client;
        private final long bytes;

        Write(String client, long bytes) {
            this.client = client;
            this.bytes = bytes;
        }

        @Override
        public Object client() {
            return client;
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public CompletableFuture<?> reply() {
            replyChecks++;
            return reply;
        }
    }

    private final class ScriptedTime implements TimeSource {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            throw new AssertionError("A gathering needs no timer.");
        }

        @Override
        public boolean await(long atNanos, CompletableFuture<?> done) {
            gatherings++;
            duringGathering.run();
            return false;
        }
    }
}
