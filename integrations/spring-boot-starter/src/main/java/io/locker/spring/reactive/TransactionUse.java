package io.locker.spring.reactive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Hold;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import reactor.core.publisher.Mono;

/**
 * Uses a scope until the outermost of the transactions that it is registered in has ended.
 *
 * <p>Spring does not always report that end: not if an {@code afterCommit} fails, and not if a transaction is cancelled
 * while another has suspended it. So the use also ends once the transaction is over or cancelled, and none of its steps
 * has run for half a second. A commit that came even later would find the hold released, and roll back.
 */
final class TransactionUse implements TransactionSynchronization {
    private static final Executor LATER = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS, Runnable::run);
    private static final Map<TransactionContext, Steps> STEPS = new ConcurrentHashMap<>();

    private final HoldScope scope;
    private final TransactionContext transaction;
    private final Object key;

    @GuardedBy("this")
    private boolean isUser;

    @GuardedBy("this")
    private int suspensions;

    @GuardedBy("this")
    private boolean completing;

    private volatile boolean endIsDue;

    /** Counts the subscriptions in one context, such as statements, commits and rollbacks, for so many uses. */
    private record Steps(int uses, AtomicLong begun, AtomicLong ended) {
        Steps withMoreUses(int more) {
            return new Steps(uses + more, begun, ended);
        }
    }

    /** Takes the key under which the scope keeps this use. */
    TransactionUse(HoldScope scope, TransactionContext transaction, Object key) {
        this.scope = scope;
        this.transaction = transaction;
        this.key = key;
    }

    /** Counts a step that is being subscribed to, if its transaction uses any scope. */
    static Mono<Object> counted(Mono<Object> step, TransactionContext transaction) {
        Steps steps = STEPS.get(transaction);
        if (steps == null) {
            return step;
        }
        steps.begun().incrementAndGet();
        return step.doFinally(signal -> steps.ended().incrementAndGet());
    }

    /** Begins or continues the use, unless the scope has ended. */
    synchronized boolean use() {
        if (!isUser && scope.join()) {
            isUser = true;
            Steps steps = STEPS.merge(
                    transaction, new Steps(1, new AtomicLong(), new AtomicLong()), (all, one) -> all.withMoreUses(1));
            LATER.execute(() -> watch(steps, -1));
        }
        return isUser;
    }

    /** Notes that the transaction's work has been cancelled. */
    void expectEnd() {
        endIsDue = true;
    }

    /** Takes the number of steps at the last look if the transaction seemed to have stopped then, and otherwise -1. */
    private void watch(Steps steps, long stoppedAt) {
        long ended = steps.ended().get();
        boolean stopped = steps.begun().get() == ended && (endIsDue || transaction.getSynchronizations() == null);
        if (stopped && ended == stoppedAt) {
            CompletableFuture<?> _ = end();
        } else if (isUser()) {
            LATER.execute(() -> watch(steps, stopped ? ended : -1));
        }
    }

    private synchronized boolean isUser() {
        return isUser;
    }

    @Override
    public Mono<Void> suspend() {
        return Mono.fromRunnable(() -> countSuspensions(1));
    }

    @Override
    public Mono<Void> resume() {
        return Mono.fromRunnable(() -> countSuspensions(-1));
    }

    private synchronized void countSuspensions(int change) {
        suspensions += change;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
        return Mono.fromRunnable(() -> scope.plainHolds().forEach(Hold::check));
    }

    /** A second call before the first completion is the rollback of a transaction that is still suspended. */
    @Override
    public Mono<Void> beforeCompletion() {
        return Mono.fromRunnable(() -> {
            if (setCompleting(true)) {
                expectEnd();
            }
        });
    }

    private synchronized boolean setCompleting(boolean now) {
        boolean before = completing;
        completing = now;
        return before;
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
        return Mono.defer(() -> {
            setCompleting(false);
            CompletableFuture<Boolean> left = isSuspended() ? CompletableFuture.completedFuture(true) : end();
            return left.isDone()
                    ? Mono.empty()
                    : ReactiveThreads.await(left, ReactiveThreads.stages()).then();
        });
    }

    private synchronized boolean isSuspended() {
        return suspensions > 0;
    }

    private CompletableFuture<Boolean> end() {
        synchronized (this) {
            if (!isUser) {
                return CompletableFuture.completedFuture(true);
            }
            isUser = false;
        }
        STEPS.computeIfPresent(transaction, (same, all) -> all.uses() == 1 ? null : all.withMoreUses(-1));
        scope.transactions().remove(key, this);
        return scope.leave();
    }
}
