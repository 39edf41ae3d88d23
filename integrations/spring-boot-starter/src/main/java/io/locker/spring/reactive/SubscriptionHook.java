package io.locker.spring.reactive;

import io.locker.spring.transaction.CallersTransaction;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/**
 * Finds the transactions and flows that the work of a call begins on its own. Both go on after a cancellation, and
 * neither shows itself to a subscriber. But both subscribe anew with the work's context: a transaction does so for its
 * commit and for its rollback, at the latest. While no call is running, the hook changes nothing.
 *
 * <p>Spring's listeners of transactions would not do, because they do not get the subscriber's context. Nor can a proxy
 * intercept the transaction managers, whose methods are final.
 */
final class SubscriptionHook {
    private static final String FLOW_AS_FLUX = "kotlinx.coroutines.reactor.FlowAsFlux";

    private SubscriptionHook() {}

    /** Repeating this has no effect. */
    static void install() {
        Hooks.onLastOperator(SubscriptionHook.class.getName(), SubscriptionHook::inspect);
    }

    private static Publisher<Object> inspect(Publisher<Object> publisher) {
        if (!HoldScope.isAnyOpen()) {
            return publisher;
        }
        if (publisher instanceof Mono<Object> step && CallersTransaction.isSupported()) {
            return Mono.deferContextual(context -> ReactiveTransactions.observe(step, context));
        }
        return publisher.getClass().getName().equals(FLOW_AS_FLUX)
                ? Coroutines.counted(Flux.from(publisher))
                : publisher;
    }
}
