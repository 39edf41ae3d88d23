package io.locker.spring.reactive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spring.call.CallContext;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.ThreadTransaction;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * The two hooks of Reactor, which exist while an application context has a reactive locked method. One serves
 * {@link RunningTasks}, and the other sees each subscription.
 *
 * <p>That one finds the transactions and flows that the work of a call begins on its own. Both go on after a
 * cancellation, and neither shows itself to a subscriber. But both subscribe anew with the work's context: a
 * transaction does so for its commit and for its rollback, at the latest. Spring's listeners of transactions would not
 * do, because they do not get the subscriber's context. Nor can a proxy intercept the transaction managers, whose
 * methods are final.
 */
final class ReactorHooks {
    private static final String KEY = ReactorHooks.class.getName();
    private static final String FLOW_AS_FLUX = "kotlinx.coroutines.reactor.FlowAsFlux";

    @GuardedBy("ReactorHooks.class")
    private static final Set<CallContext> USERS = new HashSet<>();

    private ReactorHooks() {}

    static synchronized void installFor(CallContext context) {
        if (USERS.add(context)) {
            Hooks.onLastOperator(KEY, publisher -> inThreadTransaction(inspect(publisher)));
            Schedulers.onScheduleHook(KEY, RunningTasks::onSchedule);
            var _ = context.closed().thenRun(() -> removeFor(context));
        }
    }

    private static synchronized void removeFor(CallContext context) {
        USERS.remove(context);
        if (USERS.isEmpty()) {
            Hooks.resetOnLastOperator(KEY);
            Schedulers.resetOnScheduleHook(KEY);
        }
    }

    private static Publisher<Object> inspect(Publisher<Object> publisher) {
        if (!HoldScope.isAnyOpen()) {
            return publisher;
        }
        if (publisher instanceof Mono<Object> step && CallersTransaction.isSupported()) {
            return Mono.deferContextual(context -> ReactiveTransactions.observe(step, context));
        }
        return publisher instanceof Flux<Object> flux && isFlow(flux) ? Coroutines.counted(flux) : publisher;
    }

    /** Automatic context propagation wraps a flow in one operator. */
    private static boolean isFlow(Flux<Object> flux) {
        return Stream.of(flux, Scannable.from(flux).scanUnsafe(Scannable.Attr.PARENT))
                .anyMatch(each -> each != null && each.getClass().getName().equals(FLOW_AS_FLUX));
    }

    /**
     * Puts the thread's transaction into the context. In {@code sell().then(sell()).block()}, the second call begins on
     * another thread, and would otherwise wait for the lock that the transaction keeps.
     */
    private static Publisher<Object> inThreadTransaction(Publisher<Object> publisher) {
        if (!CallersTransaction.isActive() || !(publisher instanceof Mono || publisher instanceof Flux)) {
            return publisher;
        }
        Flux<Object> source = Flux.from(publisher);
        Flux<Object> linked = new SubscriberDefer(subscriber -> {
            // With automatic propagation, contextWrite clears the thread-local values that the context lacks. Capturing
            // them helps the source, but not callbacks.
            boolean propagates = ContextPropagation.isAutomatic();
            boolean staysAsItIs = subscriber.currentContext().hasKey(ThreadTransaction.class)
                    || (propagates && SubscriberDefer.endsInCallbacks(subscriber));
            ThreadTransaction transaction = staysAsItIs ? null : ThreadTransaction.current();
            if (transaction == null) {
                return source;
            }
            Context own = Context.of(ThreadTransaction.class, transaction);
            Flux<Object> told = source.contextWrite(
                    SubscriberDefer.isUnawaited(subscriber) ? own.put(SubscriberDefer.UNAWAITED, true) : own);
            return propagates ? told.contextCapture() : told;
        });
        return publisher instanceof Mono ? Mono.fromDirect(linked) : linked;
    }
}
