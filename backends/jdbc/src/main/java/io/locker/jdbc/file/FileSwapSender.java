package io.locker.jdbc.file;

import io.locker.internal.store.BatchingStore.Write;
import io.locker.internal.store.GroupCommit;
import io.locker.jdbc.connection.SwapRequest;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** Writes swaps. Those of concurrent callers share a transaction, so that they wait for the disk once. */
final class FileSwapSender implements GroupCommit.Sender<SwapRequest, SwapResult> {
    /** Bounds how long other processes wait for the write lock of the database. */
    static final int LARGEST_BATCH = 64;

    private final SqliteTransactionRunner writer;
    private final FileWakeUpPoller wakeUps;
    private final SingleStatementSwap single;
    private final GroupCommit<SwapRequest, SwapResult> batches;

    FileSwapSender(SqliteTransactionRunner writer, FileWakeUpPoller wakeUps, Duration requestTimeout) {
        this.writer = writer;
        this.wakeUps = wakeUps;
        single = new SingleStatementSwap(writer);
        batches = new GroupCommit<>(
                this,
                new GroupCommit.Limits(1, LARGEST_BATCH, Integer.MAX_VALUE, requestTimeout.dividedBy(4)),
                TimeSource.system());
    }

    SwapResult compareAndSet(Swap swap, boolean flush) {
        return batches.submit(new SwapRequest(swap, flush, writer.deadline()));
    }

    /** Sends writes in one transaction, and returns the results by position. */
    Map<Integer, SwapResult> writeAll(List<Write> writes) {
        boolean flush = writes.stream().anyMatch(write -> write.release() == null);
        long deadline = writer.deadline();
        List<SwapRequest> requests = writes.stream()
                .map(write -> new SwapRequest(write.swap(), flush, deadline))
                .toList();
        return batches.sendTogether(requests, any -> true);
    }

    @Override
    public SwapResult sendAlone(SwapRequest request) {
        Swap swap = request.swap();
        return inTurn(request, () -> {
            boolean plain = wakeUps.isClean() && wakeUps.others(swap.wake()).isEmpty();
            SwapResult quick = plain ? single.tryOnce(swap) : null;
            return quick != null
                    ? quick
                    : Objects.requireNonNull(write(List.of(request)).get(0));
        });
    }

    @Override
    public Map<Integer, SwapResult> sendBatch(List<SwapRequest> requests) {
        return inTurn(requests.getFirst(), () -> write(requests));
    }

    private <T> T inTurn(SwapRequest first, Supplier<T> write) {
        return writer.inTurn(first.deadline(), () -> first.flush() ? write.get() : writer.withoutFlush(write));
    }

    private Map<Integer, SwapResult> write(List<SwapRequest> requests) {
        return writer.write(sql -> {
            wakeUps.clean(sql);
            Map<Integer, SwapResult> results = new HashMap<>();
            for (int i = 0; i < requests.size(); i++) {
                results.put(i, apply(sql, requests.get(i).swap()));
            }
            return results;
        });
    }

    private SwapResult apply(SqliteStatementRunner sql, Swap swap) throws SQLException {
        Set<String> wake = wakeUps.others(swap.wake());
        SwapResult quick = wake.isEmpty() ? SingleStatementSwap.tryWithin(sql, swap) : null;
        return quick != null ? quick : new FileRecordStore(sql).compareAndSet(swap, wake);
    }
}
