package io.locker.spring.jobs;

import io.locker.internal.framework.OwnTransaction;
import io.locker.spring.call.BlockingCall;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallHolds;
import io.locker.spring.call.CallStyle;
import io.locker.spring.method.LockedMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/** Calls a job's method: for a tick if the scheduler makes the call, and otherwise as any method that blocks. */
public record JobStyle(LockedMethod method, JobMethod job, ScheduledJobs jobs, CallContext context)
        implements CallStyle {

    @Override
    public @Nullable Object call(ProxyMethodInvocation call) throws Throwable {
        BeanJob called = job.jobOf(call.getThis());
        OwnTransaction transaction = new OwnTransaction();
        return jobs.call(called, context.threads(), transaction, () -> {
            CallHolds locks = context.holdsOf(method, List.of(job.lockOf(called)));
            return new BlockingCall(call, locks, job::runUnder, transaction).run();
        });
    }
}
