package io.locker.quarkus;

import io.locker.api.Hold;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** Keeps {@code @Retry}, which runs inside the lock of a {@link LockedJob}, from starting the method after a loss. */
@LockedJob("")
@Interceptor
@Priority(Integer.MAX_VALUE)
final class JobAttemptInterceptor {
    private static final String HOLD = JobAttemptInterceptor.class.getName();

    /** Leaves the job's hold with a call. */
    static void expect(InvocationContext call, Hold hold) {
        call.getContextData().put(HOLD, hold);
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        if (call.getContextData().get(HOLD) instanceof Hold hold) {
            hold.check();
        }
        return call.proceed();
    }
}
