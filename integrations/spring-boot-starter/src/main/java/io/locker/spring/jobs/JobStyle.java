package io.locker.spring.jobs;

import io.locker.spring.call.BlockingCall;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallStyle;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.method.LockedMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/** Calls a job's method: for a tick if the scheduler makes the call, and otherwise as any method that blocks. */
public record JobStyle(LockedMethod method, JobMethod job, ScheduledJobs jobs, CallContext context)
        implements CallStyle {

    @Override
    public @Nullable Object call(ProxyMethodInvocation call) throws Throwable {
        BeanJob called = job.jobNamed(job.name().of(call.getThis()));
        return jobs.call(called, context.threads(), () -> {
            LockRequest lock = new LockRequest(context.locker(), called.name(), method.annotation(), job.options());
            return new BlockingCall(method, call, context.holdsOf(method, List.of(lock)), job::runUnder).run();
        });
    }
}
