package io.locker.spring.reactive;

import io.locker.spring.transaction.CallersTransaction;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Finds the transactions and flows that the work of a call begins on its own. Both go on after a cancellation, and
 * neither shows itself to a subscriber. But both subscribe anew with the work's context: a transaction does so for its
 * commit and for its rollback, at the latest. While no call is running, the hook changes nothing.
 */
final class SubscriptionHook {
    private static final String FLOW_AS_FLUX = "kotlinx.coroutines.reactor.FlowAsFlux";

    private static final Function<? super Publisher<Object>, ? extends Publisher<Object>> JOIN_TRANSACTION =
            Operators.lift((source, subscriber) -> {
                Context context = subscriber.currentContext();
                HoldScope scope = HoldScope.in(context);
                if (scope != null) {
                    ReactiveTransactions.joinInner(scope, context);
                }
                return subscriber;
            });

    private SubscriptionHook() {}

    /** Repeating this has no effect. */
    static void install() {
        Hooks.onLastOperator(SubscriptionHook.class.getName(), SubscriptionHook::inspect);
    }

    private static Publisher<Object> inspect(Publisher<Object> publisher) {
        if (!HoldScope.isAnyOpen()) {
            return publisher;
        }
        if (publisher instanceof Mono && CallersTransaction.isSupported()) {
            return JOIN_TRANSACTION.apply(publisher);
        }
        return publisher.getClass().getName().equals(FLOW_AS_FLUX)
                ? Coroutines.counted(Flux.from(publisher))
                : publisher;
    }
}
