package io.locker.quarkus;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.scheduling.RunOffer;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Implements {@link LockedJob}: decides whether a call runs, records it, and leaves the rest to {@link Locked}. */
@LockedJob("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 189)
final class LockedJobInterceptor {
    private final CurrentHolds current;
    private final LockedInterceptor locking;
    private final ScheduledJobs jobs;

    @Inject
    LockedJobInterceptor(
            Provider<Locker> locker,
            Settings settings,
            TransactionHolds transaction,
            TransactionGuard guard,
            ScheduledJobs jobs) {
        this.jobs = jobs;
        current = jobs.current();
        locking = new LockedInterceptor(locker, settings, current, transaction, guard);
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        JobMethod method = jobs.parsed(call.getMethod(), call.getInterceptorBinding(LockedJob.class));
        LockName name = method.nameOf(method.dependsOnBean() ? call.getTarget() : null);
        BeanJob job = jobs.jobOf(method, name);
        LockedInterceptor.refuseEventLoop(job.locked());
        job.scheduled().job().requireSupport();
        OwnTransaction own = new OwnTransaction();
        LockedInterceptor.Rest proceed = holds -> {
            JobAttemptInterceptor.expect(call, holds.getFirst());
            return call.proceed();
        };
        if (current.find(name).isPresent()) {
            return locking.run(call, job.locked(), own, proceed);
        }
        RunOffer offer = job.offerOf(call.getParameters()[0]).orElse(null);
        if (offer == null) {
            return locking.run(call, job.locked(), own, holds -> {
                job.scheduled().runUnder(holds.getFirst(), own, _ -> proceed.run(holds));
                return null;
            });
        }
        offer.run(own, hold -> lend(hold, () -> locking.run(call, job.locked(), own, proceed)));
        return null;
    }

    private void lend(Hold hold, Callable<@Nullable Object> call) throws Exception {
        RunningCalls.Call running = current.runningCalls().begin(hold.name().value());
        CountedHold lent = new CountedHold(hold, running);
        current.add(lent);
        try (running) {
            call.call();
        } finally {
            current.remove(lent);
        }
    }
}
