package io.locker.spring;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** A reactive transaction manager whose steps last until the test lets them end. */
@SuppressWarnings("serial") // serializable only by inheritance
final class ManualTransactions extends AbstractReactiveTransactionManager {
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final Map<String, CompletableFuture<Void>> delays = new ConcurrentHashMap<>();

    private record Transaction(boolean exists) {}

    /** Makes each later "begin", "commit" or "rollback" wait for the returned future. */
    CompletableFuture<Void> delay(String step) {
        return delays.computeIfAbsent(step, same -> new CompletableFuture<>());
    }

    /** Returns the steps that have started. */
    List<String> steps() {
        return steps;
    }

    private Mono<Void> step(String step) {
        return Mono.defer(() -> {
            CompletableFuture<Void> delay = delays.getOrDefault(step, CompletableFuture.completedFuture(null));
            steps.add(step);
            return Mono.fromFuture(delay, true);
        });
    }

    @Override
    protected Object doGetTransaction(TransactionSynchronizationManager manager) {
        return new Transaction(manager.hasResource(this));
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
        return ((Transaction) transaction).exists();
    }

    @Override
    protected Mono<Void> doBegin(
            TransactionSynchronizationManager manager, Object transaction, TransactionDefinition definition) {
        return step("begin").then(doResume(manager, transaction, "connection"));
    }

    @Override
    protected Mono<Object> doSuspend(TransactionSynchronizationManager manager, Object transaction) {
        return Mono.fromSupplier(() -> manager.unbindResource(this));
    }

    @Override
    protected Mono<Void> doResume(
            TransactionSynchronizationManager manager, @Nullable Object transaction, Object resource) {
        return Mono.fromRunnable(() -> manager.bindResource(this, resource));
    }

    @Override
    protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
        return step("commit");
    }

    @Override
    protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
        return step("rollback");
    }

    @Override
    protected Mono<Void> doSetRollbackOnly(
            TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
        return Mono.empty();
    }

    @Override
    protected Mono<Void> doCleanupAfterCompletion(TransactionSynchronizationManager manager, Object transaction) {
        return Mono.fromRunnable(() -> manager.unbindResource(this));
    }
}
