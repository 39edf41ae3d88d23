package io.locker.quarkus;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** The {@link GuardInterceptor} of a {@link LockedJob}. An interceptor with both bindings would apply to neither. */
@LockedJob("")
@Interceptor
@Priority(GuardInterceptor.PRIORITY)
final class JobGuardInterceptor {

    private final SecondLevelCaches caches;

    @Inject
    JobGuardInterceptor(SecondLevelCaches caches) {
        this.caches = caches;
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        return caches.bypass(() -> GuardInterceptor.checkAndProceed(call));
    }
}
