package io.locker.spring.reactive;

import io.locker.spring.method.LockedMethod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Makes reactive transactions users of scopes, and checks the scopes' holds just before each commit. Needs spring-tx.
 *
 * <p>Spring keeps one context for a transaction and all that it suspends. A transaction that the work begins is in a
 * context that only the work can see, so {@link ReactorHooks} reports it.
 */
final class ReactiveTransactions {
    private static final Map<TransactionContext, HoldScope> CALLERS = new ConcurrentHashMap<>();

    private ReactiveTransactions() {}

    static @Nullable TransactionContext activeIn(ContextView context) {
        TransactionContext transaction = context.getOrDefault(TransactionContext.class, null);
        return transaction != null && transaction.isActualTransactionActive() ? transaction : null;
    }

    static boolean isActive(ContextView context) {
        return activeIn(context) != null;
    }

    /** Returns whether a reactive transaction manager has prepared the context, even for no transaction. */
    static boolean isManaged(ContextView context) {
        return context.hasKey(TransactionContext.class);
    }

    /** Creates the scope of a subscription, which becomes a user of the scope of its caller's transaction. */
    static HoldScope newScope(LockedMethod method, ContextView context) {
        TransactionContext callers = context.getOrDefault(TransactionContext.class, null);
        // A suspended transaction is not active, but still keeps its holds.
        if (callers == null || !(callers.isActualTransactionActive() || CALLERS.containsKey(callers))) {
            return new HoldScope(HoldScope.in(context), null);
        }
        HoldScope kept = joinScopeOf(callers);
        HoldScope scope = new HoldScope(HoldScope.in(context), kept);
        scope.atEnd(kept::leave);
        if (callers.isActualTransactionActive()) {
            // Were it a user of this scope, the transaction would keep the call's turn from its later calls.
            scope.transactions().put(callers, kept);
            if (!method.suspendsTransaction() && !join(kept, callers, callers)) {
                ReactiveThreads.warn(
                        method,
                        "A @Locked method has joined a reactive transaction, which commits after the lock"
                                + " is released, so updates can be lost. Put @Locked on the method that begins the"
                                + " transaction.");
            }
        }
        return scope;
    }

    private static HoldScope joinScopeOf(TransactionContext transaction) {
        return CALLERS.compute(transaction, (same, existing) -> {
            if (existing != null && existing.join()) {
                return existing;
            }
            HoldScope created = new HoldScope(null, null);
            created.atEnd(() -> CompletableFuture.completedFuture(CALLERS.remove(transaction, created)));
            return created;
        });
    }

    /** Refuses a call that is about to acquire a lock, if its caller's transaction would read older data. */
    static void checkSnapshot(LockedMethod method, ContextView context) {
        TransactionContext callers = activeIn(context);
        if (callers != null) {
            method.snapshotRule()
                    .inReactiveTransaction(
                            List.copyOf(callers.getResources().values()),
                            callers.getCurrentTransactionIsolationLevel(),
                            callers.getSynchronizations() == null)
                    .run();
        }
    }

    /** Lets a transaction that began inside the work of some calls use their scopes. */
    static void joinInner(HoldScope innermost, ContextView context) {
        TransactionContext transaction = activeIn(context);
        if (transaction != null) {
            innermost.withEnclosing().forEach(scope -> join(scope, transaction, transaction));
        }
    }

    /** Joins the transaction of a new subscription, and returns the publisher to subscribe to. */
    static Mono<Object> observe(Mono<Object> step, ContextView context) {
        TransactionContext transaction = context.getOrDefault(TransactionContext.class, null);
        if (transaction == null) {
            return step;
        }
        HoldScope innermost = HoldScope.in(context);
        if (innermost != null) {
            joinInner(innermost, context);
        }
        HoldScope kept = CALLERS.get(transaction);
        // A transaction that has suspended the keeper must report to it too.
        if (kept != null && kept.transactions().containsKey(transaction)) {
            join(kept, transaction, transaction);
        }
        return TransactionUse.counted(step, transaction);
    }

    /** Notes that the work of a scope was cancelled, and returns whether a transaction will undo its last writes. */
    static boolean cancelled(HoldScope scope) {
        scope.transactions().values().forEach(use -> {
            if (use instanceof TransactionUse own) {
                own.expectEnd();
            }
        });
        return scope.transactions().keySet().stream()
                .anyMatch(key -> key instanceof TransactionContext context && context.isActualTransactionActive());
    }

    /** Lets a transaction for which a method has suspended its caller's use the method's scope. */
    static void joinSuspending(HoldScope scope, ContextView context) {
        TransactionContext transaction = activeIn(context);
        if (transaction != null) {
            join(scope, transaction, scope);
        }
    }

    /**
     * Delays the rollback of the method's own transaction until its cancelled coroutines have ended. A statement that
     * they sent after the rollback would be committed by itself.
     */
    static Flux<Object> rollingBackAfterCoroutines(HoldScope scope, ContextView context, Flux<Object> work) {
        TransactionContext transaction = activeIn(context);
        Set<TransactionSynchronization> registered = transaction == null ? null : transaction.getSynchronizations();
        if (registered == null) {
            return work;
        }
        AtomicBoolean terminated = new AtomicBoolean();
        registered.add(new TransactionSynchronization() {
            @Override
            public Mono<Void> beforeCompletion() {
                return Mono.defer(() -> terminated.get() ? Mono.empty() : Mono.fromFuture(scope.coroutinesEnded()));
            }
        });
        return work.doOnTerminate(() -> terminated.set(true));
    }

    /** Returns false if the transaction calls no synchronizations. */
    private static boolean join(HoldScope scope, TransactionContext transaction, Object key) {
        Set<TransactionSynchronization> registered = transaction.getSynchronizations();
        if (registered != null
                && scope.transactions().computeIfAbsent(key, same -> new TransactionUse(scope, transaction, key))
                        instanceof TransactionUse own
                && own.use()) {
            registered.add(own);
        }
        return registered != null;
    }
}
