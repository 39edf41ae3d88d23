package io.locker.spring.reactive;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.SharedFlow;
import kotlinx.coroutines.reactive.ReactiveFlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorContext;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.util.context.ContextView;

/**
 * Converts a Kotlin flow to a {@code Flux} and back. Unlike Spring's adapter, it keeps null elements and the context of
 * the collector, with its dispatcher and MDC. Needs Kotlin.
 */
final class Flows {
    private static final Object NULL = new Object();

    private Flows() {}

    static Object fromFlux(Flux<Object> work) {
        Flow<@Nullable Object> flow = (collector, collecting) -> {
            CoroutineContext own = collecting.getContext();
            Flux<Object> known = work.contextWrite(context -> context.put(Flows.class, own));
            // Once there is a context of Reactor, propagation reads that instead of the collector's thread.
            return ReactiveFlowKt.asFlow(own.get(ReactorContext.Key) == null ? known.contextCapture() : known)
                    .collect((value, next) -> collector.emit(NULL.equals(value) ? null : value, next), collecting);
        };
        return flow;
    }

    static Flux<Object> toFlux(Object flow) {
        Flow<Object> withoutNulls = (collector, collecting) -> ((Flow<?>) flow)
                .collect((value, next) -> collector.emit(value == null ? NULL : value, next), collecting);
        return Flux.deferContextual(subscriber ->
                ReactorFlowKt.asFlux(withoutNulls, collectorIn(subscriber).minusKey(Job.Key)));
    }

    static boolean isShared(Object flow) {
        return flow instanceof SharedFlow;
    }

    /** Returns the context of the coroutine that collects the result of {@link #fromFlux}. */
    static CoroutineContext collectorIn(ContextView subscriber) {
        return subscriber.<CoroutineContext>getOrEmpty(Flows.class).orElse(EmptyCoroutineContext.INSTANCE);
    }

    /**
     * Calls a suspending function that returns a flow, and collects that in the same context. Spring would collect it
     * in a coroutine that has neither the caller's dispatcher nor the element that counts it.
     */
    static Flux<Object> invokeSuspending(Method method, Object target, @Nullable Object[] arguments) {
        CoroutineContext context = Coroutines.contextIn(arguments);
        ReflectionUtils.makeAccessible(method);
        return MonoKt.mono(context, (scope, continuation) -> {
                    @Nullable Object[] own = arguments.clone();
                    own[own.length - 1] = continuation;
                    try {
                        return method.invoke(target, own);
                    } catch (ReflectiveOperationException e) {
                        throw Exceptions.propagate(e);
                    }
                })
                .onErrorMap(Exceptions::unwrap)
                .onErrorMap(InvocationTargetException.class, InvocationTargetException::getTargetException)
                .flatMapMany(flow -> ReactorFlowKt.asFlux((Flow<?>) flow, context));
    }
}
