package io.locker.spring.reactive;

import io.locker.spring.hold.Body;
import io.locker.spring.method.ReturnKind;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Processor;
import org.reactivestreams.Publisher;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.GroupedFlux;
import reactor.core.publisher.ParallelFlux;
import reactor.core.publisher.Sinks;

/** Converts between a {@code Flux} and what the advice of a reactive method passes on. */
final class Publishers {
    private Publishers() {}

    /** Runs the body for each subscription. Its result is a publisher, a flow, or null for none. */
    static Flux<Object> deferred(Body body) {
        return Flux.defer(() -> {
            try {
                return toFlux(body.run());
            } catch (Throwable e) {
                return Flux.error(e);
            }
        });
    }

    /** A plain value is the answer of other advice in place of a suspending function. */
    static Flux<Object> toFlux(@Nullable Object result) {
        if (result instanceof Publisher<?> publisher) {
            return Flux.<Object>from(publisher);
        }
        if (result == null) {
            return Flux.empty();
        }
        ReactiveAdapter adapter = adapterOf(result);
        if (adapter == null) {
            return Flux.just(result);
        }
        return isFlow(adapter) ? Flows.toFlux(result) : Flux.from(adapter.toPublisher(result));
    }

    /**
     * Applies an operator to a plain {@code Mono}, {@code Flux} or flow, and keeps that type. Returns other values as
     * they are, because a future would subscribe at once, and the application may cast to a subtype.
     */
    static @Nullable Object transformed(@Nullable Object value, UnaryOperator<Flux<Object>> operator) {
        ReactiveAdapter adapter = adapterOf(value);
        if (value == null || adapter == null || !isPlain(value.getClass()) || isSubtype(value, adapter)) {
            return value;
        }
        Flux<Object> work = operator.apply(toFlux(value));
        return isFlow(adapter)
                ? Flows.fromFlux(work)
                : adapter.fromPublisher(adapter.isMultiValue() ? work : work.singleOrEmpty());
    }

    /** Kotlin inlines many operators of a flow as anonymous classes. */
    private static boolean isPlain(Class<?> type) {
        boolean isInlined = type.isAnonymousClass()
                && type.getSuperclass() == Object.class
                && type.getInterfaces()[0].getName().equals(ReturnKind.KOTLIN_FLOW);
        return isInlined || type.getPackageName().matches("(reactor\\.core|kotlinx\\.coroutines)\\..+");
    }

    /** Returns whether the value is of a library's public subtype, whose methods a plain one lacks. */
    private static boolean isSubtype(Object value, ReactiveAdapter adapter) {
        return isFlow(adapter)
                ? Flows.isShared(value)
                : value instanceof ConnectableFlux
                        || value instanceof GroupedFlux
                        || value instanceof ParallelFlux
                        || value instanceof Processor
                        || value instanceof Sinks.Empty
                        || value instanceof Sinks.Many;
    }

    static @Nullable ReactiveAdapter adapterOf(@Nullable Object value) {
        return value == null
                ? null
                : ReactiveAdapterRegistry.getSharedInstance().getAdapter(value.getClass());
    }

    private static boolean isFlow(ReactiveAdapter adapter) {
        return adapter.getReactiveType().getName().equals(ReturnKind.KOTLIN_FLOW);
    }
}
