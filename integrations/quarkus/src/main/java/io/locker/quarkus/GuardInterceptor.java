package io.locker.quarkus;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** Runs the guard of a {@link Locked} method just inside its {@code @Transactional}, before anything else can read. */
@Locked("")
@Interceptor
@Priority(GuardInterceptor.PRIORITY)
final class GuardInterceptor {
    static final int PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 201;

    private static final String CHECK = GuardInterceptor.class.getName();

    /** Leaves a check with a call, to be run once the call's transaction has begun. */
    static void schedule(InvocationContext call, Runnable check) {
        call.getContextData().put(CHECK, check);
    }

    static @Nullable Object checkAndProceed(InvocationContext call) throws Exception {
        if (call.getContextData().get(CHECK) instanceof Runnable check) {
            check.run();
        }
        return call.proceed();
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        return checkAndProceed(call);
    }
}
