package io.locker.spring.reactive;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.function.server.EntityResponse;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Flux;

/** The body of a functional WebFlux response, which runs when the response is written. Needs WebFlux. */
final class ResponseBody {
    static final boolean POSSIBLE = ClassUtils.isPresent(
            "org.springframework.web.reactive.function.server.ServerResponse", ResponseBody.class.getClassLoader());

    /** WebFlux writes a response at once, unless a filter delays or replaces it. */
    private static final long GRACE_SECONDS = 2;

    private final LockedWork work;
    private final UnaryOperator<Flux<Object>> lockAgain;
    private final AtomicBoolean taken = new AtomicBoolean();

    /**
     * Creates a body that has not been written.
     *
     * @param work keeps the locks for the first write
     * @param lockAgain runs a write that comes too late for that, or a second one
     */
    ResponseBody(LockedWork work, UnaryOperator<Flux<Object>> lockAgain) {
        this.work = work;
        this.lockAgain = lockAgain;
    }

    /** Returns whether a value is a response with any other body than a plain value. */
    static boolean isIn(Object value) {
        return POSSIBLE && Responses.mayHaveWork(value);
    }

    /** Returns whether the body of a response is known to be a publisher or a flow. */
    static boolean isPublisherIn(Object response) {
        return Responses.hasPublisher(response);
    }

    /** Returns a response like the given one, whose body is written under the locks. */
    Object coverIn(Object response) {
        ProxyFactory factory = new ProxyFactory(response);
        factory.addAdvice((MethodInterceptor) call -> {
            if (!call.getMethod().getName().equals("writeTo")) {
                return call.proceed();
            }
            Flux<Object> body = Publishers.deferred(
                    () -> ((ProxyMethodInvocation) call).invocableClone().proceed());
            return Flux.defer(() -> taken.getAndSet(true) ? lockAgain.apply(body) : work.write(body))
                    .then();
        });
        return factory.getProxy(response.getClass().getClassLoader());
    }

    /** Gives the locks up unless the write begins soon. */
    void expectWrite(Executor stages) {
        if (!taken.get()) {
            stages.execute(() -> CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS, stages)
                    .execute(this::abandon));
        }
    }

    void abandon() {
        if (!taken.getAndSet(true)) {
            work.leave();
        }
    }

    private static final class Responses {
        static boolean mayHaveWork(Object value) {
            return value instanceof EntityResponse<?> ? hasPublisher(value) : value instanceof ServerResponse;
        }

        static boolean hasPublisher(Object value) {
            return value instanceof EntityResponse<?> response
                    && ReactiveAdapterRegistry.getSharedInstance()
                                    .getAdapter(response.entity().getClass())
                            != null;
        }
    }
}
