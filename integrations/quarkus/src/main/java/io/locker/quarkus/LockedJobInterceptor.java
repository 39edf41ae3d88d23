package io.locker.quarkus;

import io.locker.Locker;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.LockJob;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Implements {@link LockedJob}: decides whether a call runs, records it, and leaves the rest to {@link Locked}. */
@LockedJob("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 189)
final class LockedJobInterceptor {
    private final Provider<Locker> locker;
    private final Settings settings;
    private final CurrentHolds current;
    private final LockedInterceptor locking;
    private final Methods methods;

    /** The state of a job must outlive its interceptor, which the container creates for each bean instance. */
    @Singleton
    static final class Methods {
        private final Map<Method, JobMethod> parsed = new ConcurrentHashMap<>();
    }

    @Inject
    LockedJobInterceptor(
            Provider<Locker> locker,
            Settings settings,
            CurrentHolds current,
            TransactionHolds transaction,
            Methods methods) {
        this.locker = locker;
        this.settings = settings;
        this.current = current;
        this.methods = methods;
        locking = new LockedInterceptor(locker, settings, current, transaction);
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        JobMethod method = methods.parsed.computeIfAbsent(
                call.getMethod(),
                called -> new JobMethod(called, call.getInterceptorBinding(LockedJob.class), settings.waitTime()));
        LockedInterceptor.refuseEventLoop(method.locked());
        LockJob job = method.jobOn(locker.get());
        job.requireSupport();
        if (current.find(job.name()).isPresent()) {
            return locking.run(call, method.locked(), call::proceed);
        }
        JobMethod.Firing firing = method.firingOf(call.getParameters()[0], job).orElse(null);
        if (firing == null) {
            return locking.run(call, method.locked(), () -> {
                job.runUnder(current.get(), Optional::empty, hold -> call.proceed());
                return null;
            });
        }
        try (RunningCalls.Call tick =
                current.runningCalls().beginTick(job.name().value()).orElse(null)) {
            if (tick == null) {
                return null;
            }
            job.runIf(firing.condition(), firing.schedule(), hold -> {
                CountedHold lent = new CountedHold(hold, tick);
                current.add(lent);
                try {
                    locking.run(call, method.locked(), call::proceed);
                } finally {
                    current.remove(lent);
                }
            });
        }
        return null;
    }
}
