package io.locker.quarkus;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs the part of a {@link Locked} call that belongs just inside its {@code @Transactional}: the guard, before
 * anything else can read, and the interrupt, which must not reach the commit.
 */
@Locked("")
@Interceptor
@Priority(GuardInterceptor.PRIORITY)
final class GuardInterceptor {
    static final int PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 201;

    private static final String STEP = GuardInterceptor.class.getName();

    private final SecondLevelCaches caches;

    @Inject
    GuardInterceptor(SecondLevelCaches caches) {
        this.caches = caches;
    }

    /** Leaves a step with a call, to be run once the call's transaction has begun. */
    static void schedule(InvocationContext call, InterceptorChain.Step step) {
        call.getContextData().put(STEP, step);
    }

    static @Nullable Object checkAndProceed(InvocationContext call) throws Exception {
        return call.getContextData().get(STEP) instanceof InterceptorChain.Step step
                ? step.intercept(call)
                : call.proceed();
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        return caches.bypass(() -> checkAndProceed(call));
    }
}
