package io.locker.server;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import io.locker.server.log.LogStatus;
import io.locker.server.log.ReplicatedLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A log that stores nothing, whose only member is always the leader. Like the real log, it applies entries on its own
 * thread.
 */
final class WarmUpLog implements ReplicatedLog {
    static final String NODE = "warm-up";
    private static final long TERM = 1;

    private final LogStateMachine machine;
    private final AtomicLong applied = new AtomicLong();
    private final ExecutorService applier =
            Executors.newSingleThreadExecutor(task -> DaemonThreads.create("locker-warm-up-log", task));

    WarmUpLog(LogStateMachine machine) {
        this.machine = machine;
        applier.execute(() -> machine.becameLeader(TERM));
    }

    @Override
    public void append(long term, byte[] entry, Consumer<AppendFailure> failed) {
        try {
            applier.execute(() -> machine.apply(applied.incrementAndGet(), entry));
        } catch (RejectedExecutionException closed) {
            failed.accept(AppendFailure.NOT_APPENDED);
        }
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> done) {
        done.accept(true);
    }

    @Override
    public LogStatus status() {
        LogStatus.Term term = new LogStatus.Term(TERM, Optional.of(NODE));
        return new LogStatus(NODE, term, List.of(NODE), new LogStatus.Progress(applied.get(), true), Optional.empty());
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> add(String address) {
        return noOtherMember();
    }

    @Override
    public CompletableFuture<Void> remove(String address) {
        return noOtherMember();
    }

    @Override
    public CompletableFuture<Void> transferTo(String address) {
        return noOtherMember();
    }

    @Override
    public CompletableFuture<Void> handOver() {
        return noOtherMember();
    }

    private static CompletableFuture<Void> noOtherMember() {
        return CompletableFuture.failedFuture(new LogException("The warm-up log has only one member.", null));
    }

    @Override
    public void close() {
        applier.shutdown();
    }
}
