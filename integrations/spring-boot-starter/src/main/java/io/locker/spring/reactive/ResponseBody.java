package io.locker.spring.reactive;

import io.locker.spring.hold.LockRequest;
import io.locker.spring.reflect.PrivateField;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.server.EntityResponse;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** The body of a functional WebFlux response, which runs when the response is written. Needs WebFlux. */
final class ResponseBody {
    static final boolean POSSIBLE = ClassUtils.isPresent(
            "org.springframework.web.reactive.function.server.ServerResponse", ResponseBody.class.getClassLoader());

    /** The methods with which a filter can copy the body into another response. */
    private static final Set<String> BODY_GETTERS = Set.of("entity", "inserter", "model");

    /** A filter that delays a response may be waiting for its lock, in a call that has no subscriber's context. */
    private static final long GRACE_SECONDS = 2;

    private final ReactiveCall.Assembly call;
    private final LockedWork work;
    private final UnaryOperator<Flux<Object>> lockAgain;
    private final AtomicBoolean taken = new AtomicBoolean();

    /** Counts the grace period and the running copies of the body. The last of them to end gives the locks up. */
    private final AtomicInteger keepers = new AtomicInteger(1);

    private volatile boolean mayBeCopied;

    /** Whether the cookies have been read, as {@code ServerResponse.from} does. */
    private volatile boolean mayBeReplaced;

    /**
     * Creates a body that has not been written.
     *
     * @param work keeps the locks for the first write
     * @param lockAgain runs a write that comes too late for that, or a second one
     */
    ResponseBody(ReactiveCall.Assembly call, LockedWork work, UnaryOperator<Flux<Object>> lockAgain) {
        this.call = call;
        this.work = work;
        this.lockAgain = lockAgain;
    }

    /** Returns whether a value is a response with a body, and that is not a plain value. */
    static boolean isIn(Object value) {
        return POSSIBLE && Responses.mayHaveWork(value);
    }

    /** Runs a call's wait for its locks, which the unwritten responses of its own request must not keep. */
    static Mono<Void> yieldTo(List<LockRequest> requests, ContextView context, Mono<Void> waiting) {
        return POSSIBLE && context.hasKey(UnwrittenResponses.class)
                ? context.get(UnwrittenResponses.class).yieldTo(requests, waiting)
                : waiting;
    }

    /** Returns whether the body of a response is known to be a publisher or a flow. */
    static boolean isPublisherIn(Object response) {
        return response instanceof EntityResponse<?> lazy && Publishers.adapterOf(lazy.entity()) != null;
    }

    /** Returns a response like the given one, whose body is written under the locks, as is a filter's copy of it. */
    Object coverIn(Object response, ContextView context) {
        ProxyFactory factory = new ProxyFactory(response);
        factory.addAdvice((MethodInterceptor) invocation -> {
            String name = invocation.getMethod().getName();
            if (BODY_GETTERS.contains(name)) {
                mayBeCopied = true;
                Object part = invocation.proceed();
                return context.hasKey(UnwrittenResponses.class) ? covered(part) : part; // a test may compare it
            }
            if (name.equals("cookies")) {
                mayBeReplaced = true;
            }
            if (!name.equals("writeTo")) {
                return invocation.proceed();
            }
            Flux<Object> body = Publishers.deferred(() -> {
                Object written =
                        ((ProxyMethodInvocation) invocation).invocableClone().proceed();
                warnOfEventStream(((ServerWebExchange) invocation.getArguments()[0]).getResponse());
                return written;
            });
            return Flux.defer(() -> taken.getAndSet(true) ? lockAgain.apply(body) : work.write(body))
                    .then();
        });
        return factory.getProxy(response.getClass().getClassLoader());
    }

    /** Returns an entity, an inserter or a model like the given one, whose work runs under the locks. */
    private @Nullable Object covered(@Nullable Object part) {
        if (part instanceof BodyInserter<?, ?>) {
            return Responses.transformedInserter(part, this::asCopy);
        }
        if (part instanceof Map<?, ?> model) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            model.forEach((name, value) -> copy.put(name, Publishers.transformed(value, this::asCopy)));
            return Collections.unmodifiableMap(copy);
        }
        return Publishers.transformed(part, this::asCopy);
    }

    /** A call in the copy shares the holds, so it must not make this response give them up. */
    private Flux<Object> asCopy(Flux<Object> body) {
        Flux<Object> sharing = work.inScope(body).contextWrite(context -> context.delete(UnwrittenResponses.class));
        return Flux.defer(() -> taken.get() || keepers.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0
                ? lockAgain.apply(body)
                : Flux.using(() -> this, same -> sharing, ResponseBody::removeKeeper));
    }

    private void removeKeeper() {
        if (keepers.decrementAndGet() == 0) {
            abandon();
        }
    }

    /** Follows the delivery of the response. A handler that was built without the filter beans has no request here. */
    void expectWrite(ContextView context) {
        if (taken.get()) {
            return;
        }
        Optional<UnwrittenResponses> request = context.getOrEmpty(UnwrittenResponses.class);
        if (request.isPresent()) {
            request.get().add(this);
        } else if (mayBeReplaced && !mayBeCopied) {
            abandon();
        }
        Executor later = CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS, call.stages());
        call.stages().execute(() -> later.execute(this::removeKeeper));
    }

    /** Gives the locks up, unless the answer is this body or may be a copy of it. */
    void answered(ServerHttpResponse answer) {
        if (mayBeCopied) {
            warnOfEventStream(answer);
        } else {
            abandon();
        }
    }

    boolean keeps(LockRequest wanted) {
        return call.requests().stream().anyMatch(own -> own.name().equals(wanted.name()));
    }

    private void warnOfEventStream(ServerHttpResponse answer) {
        if (String.valueOf(answer.getHeaders().getFirst("Content-Type")).startsWith("text/event-stream")) {
            String text = "A @Locked handler has returned an event stream, which keeps the lock until it ends. If the"
                    + " stream needs no lock, move @Locked to a method that does only the work before it.";
            ReactiveThreads.warn(call.method(), text);
        }
    }

    void abandon() {
        if (!taken.getAndSet(true)) {
            work.leave();
        }
    }

    /** The code that the JVM cannot verify without WebFlux. Every reactive call loads the outer class. */
    private static final class Responses {
        private static final Object EMPTY =
                ServerResponse.ok().build().toFuture().join();

        /** Only this function tells {@code build()} from {@code build(publisher)}. */
        private static final PrivateField WRITER = new PrivateField(EMPTY.getClass(), "writeFunction");

        static boolean mayHaveWork(Object value) {
            return value instanceof EntityResponse<?>
                    ? isPublisherIn(value)
                    : value instanceof ServerResponse && !isEmpty(value);
        }

        @SuppressWarnings("unchecked") // the inserter gets only what its caller would have given it
        static Object transformedInserter(Object part, UnaryOperator<Flux<Object>> operator) {
            var inserter = (BodyInserter<?, ServerHttpResponse>) part;
            return (BodyInserter<?, ServerHttpResponse>)
                    (answer, context) -> operator.apply(Publishers.deferred(() -> inserter.insert(answer, context)))
                            .then();
        }

        private static boolean isEmpty(Object response) {
            Object writer = EMPTY.getClass().isInstance(response) ? WRITER.get(response) : null;
            return writer != null && WRITER.holds(EMPTY, writer);
        }
    }
}
