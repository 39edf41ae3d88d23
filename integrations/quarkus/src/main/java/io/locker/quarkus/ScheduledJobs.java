package io.locker.quarkus;

import io.locker.Locker;
import io.locker.api.LockName;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.LockJob;
import io.locker.jobs.scheduling.ApplicationId;
import io.locker.jobs.scheduling.JobOwnership;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The jobs of an application. Their state must outlive the interceptors, which the container creates for each bean
 * instance. This bean names no type of the scheduler, which the application may lack.
 */
@Singleton
final class ScheduledJobs {
    private final Map<Method, JobMethod> methods = new ConcurrentHashMap<>();
    private final Map<Map.Entry<Method, LockName>, BeanJob> jobs = new ConcurrentHashMap<>();
    private final Set<LockName> names = ConcurrentHashMap.newKeySet();
    private final Provider<Locker> locker;
    private final Settings settings;
    private final CurrentHolds current;
    private final RunningCalls calls;
    private final Caller caller;
    private final JobOwnership ownership;

    /** Calls a scheduled method out of turn, through its interceptors. */
    interface Caller {
        void callAfter(Duration delay, Method method, Object execution);
    }

    @Inject
    ScheduledJobs(
            Provider<Locker> locker,
            Settings settings,
            CurrentHolds holds,
            Instance<RequestContextController> requests) {
        this(locker, settings, holds, new BeanCaller(holds.runningCalls(), requests));
    }

    ScheduledJobs(Provider<Locker> locker, Settings settings, CurrentHolds holds, Caller caller) {
        this.locker = locker;
        this.settings = settings;
        this.caller = caller;
        current = holds;
        calls = holds.runningCalls();
        ownership = new JobOwnership(new ApplicationId(settings.application().orElse(""), ""));
        calls.whenStopping(() -> {
            CompletableFuture<?> _ = ownership.release();
        });
    }

    CurrentHolds current() {
        return current;
    }

    /** Runs after the application's own observers, whose work a job that catches up may need. */
    void announce(@Observes @Priority(Integer.MAX_VALUE) Startup event, Instance<RequestContextController> requests) {
        try {
            Class.forName("io.quarkus.scheduler.Scheduler");
            JobAnnouncer.announceAll(this, new BeanCaller(calls, requests));
        } catch (ClassNotFoundException noScheduler) {
            // Such an application has no jobs.
        }
    }

    /** Throws an {@link IllegalStateException} if another application that is alive has a job of the same name. */
    void claim(BeanJob job) {
        try {
            ownership.claim(job.scheduled().job());
        } catch (IllegalStateException refused) {
            CompletableFuture<?> _ = ownership.release();
            throw new IllegalStateException(refused.getMessage() + " method=" + job.locked(), refused);
        }
    }

    JobMethod parsed(Method method, LockedJob annotation) {
        return methods.computeIfAbsent(method, same -> new JobMethod(method, annotation, settings.waitTime()));
    }

    BeanJob jobOf(JobMethod method, LockName name) {
        return jobs.computeIfAbsent(Map.entry(method.method(), name), key -> {
            BeanJob job = new BeanJob(method, LockJob.of(locker.get().job(name.value())), settings, calls, caller);
            if (!names.add(name)) {
                job.warn("Two beans share the name of one job, so only one of them runs each tick; rename one.");
            }
            return job;
        });
    }
}
