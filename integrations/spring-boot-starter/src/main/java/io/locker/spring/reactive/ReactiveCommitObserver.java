package io.locker.spring.reactive;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Reports the commit of a method's own reactive transaction, ahead of all other callbacks. Needs spring-tx. */
final class ReactiveCommitObserver implements TransactionSynchronization, Ordered {
    private final HoldScope scope;
    private final boolean guarded;

    private ReactiveCommitObserver(HoldScope scope, boolean guarded) {
        this.scope = scope;
        this.guarded = guarded;
    }

    /** Surrounds a transactional publisher, and notes the caller's transaction for {@link #register}. */
    static Flux<Object> around(Flux<Object> transaction) {
        return transaction.contextWrite(
                outer -> outer.put(ReactiveCommitObserver.class, Optional.ofNullable(synchronizationsIn(outer))));
    }

    /** Observes the subscriber's transaction, unless it is the caller's. A new one has its own synchronizations. */
    @SuppressWarnings("ReferenceEquality") // two empty sets are equal
    static void register(HoldScope scope, boolean guarded, ContextView inside) {
        Set<TransactionSynchronization> current = synchronizationsIn(inside);
        if (current != null
                && inside.getOrEmpty(ReactiveCommitObserver.class).orElse(null) instanceof Optional<?> callers
                && callers.orElse(null) != current) {
            current.add(new ReactiveCommitObserver(scope, guarded));
        }
    }

    private static @Nullable Set<TransactionSynchronization> synchronizationsIn(ContextView context) {
        TransactionContext transaction = ReactiveTransactions.activeIn(context);
        return transaction == null ? null : transaction.getSynchronizations();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
        return Mono.fromRunnable(() -> scope.ownTransaction().beforeCommit(scope.plainHolds()));
    }

    @Override
    public Mono<Void> afterCommit() {
        return Mono.fromRunnable(() -> scope.ownTransaction().afterCommit(scope.plainHolds(), guarded));
    }
}
