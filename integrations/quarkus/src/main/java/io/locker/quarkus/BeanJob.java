package io.locker.quarkus;

import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.LockJob;
import io.locker.jobs.scheduling.JobHost;
import io.locker.jobs.scheduling.JobScheduler;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.jobs.scheduling.ScheduledJob;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Trigger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The job of one bean's {@link LockedJob} method. It tells the calls of the scheduler from direct ones. */
final class BeanJob {
    private final JobMethod method;
    private final LockedMethod locked;
    private final JobTimetable timetable;
    private final ScheduledJob scheduled;
    private final ScheduledJobs.Caller caller;
    private final AtomicBoolean warned = new AtomicBoolean();

    BeanJob(JobMethod method, LockJob job, Settings settings, RunningCalls calls, ScheduledJobs.Caller caller) {
        this.method = method;
        this.caller = caller;
        locked = method.locking(job.name());
        timetable = new JobTimetable(method, settings);
        JobHost host = new JobHost(settings.application(), "quarkus.thread-pool.max-threads", calls);
        scheduled = new ScheduledJob(job.withOptions(locked.options()), timetable, host);
    }

    LockedMethod locked() {
        return locked;
    }

    ScheduledJob scheduled() {
        return scheduled;
    }

    void announce(Trigger trigger, boolean mayCatchUp) {
        if (timetable.isComplete() && scheduled.job().isSupported()) {
            timetable.startWith(trigger);
            scheduled.announce(schedulerOf(trigger), mayCatchUp ? method.catchUp() : Duration.ZERO);
        } else {
            warn("The job's schedule cannot be announced, so it does not catch up, and may miss ticks unnoticed.");
        }
    }

    /** Returns empty for a direct call, which passes null or the execution of another method. */
    Optional<RunOffer> offerOf(@Nullable Object argument) {
        if (!(argument instanceof ScheduledExecution execution) || !isOwn(execution)) {
            if (timetable.isDisabled() && !warned.getAndSet(true)) {
                warn("The job's schedule is disabled, so this call has no tick. If another scheduler makes such calls,"
                        + " the job runs on every instance; pass its tick to Locker.job(name).runOnceFor.");
            }
            return Optional.empty();
        }
        if (execution instanceof CallOutOfTurn call) {
            return Optional.of(call.offer);
        }
        timetable.follow(execution.getTrigger());
        JobScheduler scheduler = schedulerOf(execution.getTrigger());
        if (timetable.hasInterval()) {
            return Optional.of(scheduled.offerInterval(scheduler));
        }
        Instant time = execution.getScheduledFireTime();
        return Optional.of(scheduled.offerTick(tickOf(execution.getTrigger(), time), time, scheduler));
    }

    /**
     * Quarkus also fires at times that are no ticks: in the hour that the clocks repeat, and after a misfire of Quartz.
     * Such a call stands for the latest tick. A trigger that the application has built has ticks of its own.
     */
    private Instant tickOf(Trigger trigger, Instant time) {
        return trigger.getMethodDescription() == null
                ? time
                : timetable.tickUpTo(time).orElse(time);
    }

    private boolean isOwn(ScheduledExecution execution) {
        if (execution instanceof CallOutOfTurn call) {
            return call.offer.name().equals(scheduled.job().name());
        }
        String description = execution.getTrigger().getMethodDescription();
        return description == null || description.endsWith("#" + method.method().getName());
    }

    private JobScheduler schedulerOf(Trigger trigger) {
        return (offer, delay) -> caller.callAfter(
                delay,
                method.method(),
                new CallOutOfTurn(offer, trigger, timetable.now().plus(delay)));
    }

    void warn(String text) {
        System.getLogger("io.locker.jobs")
                .log(Level.WARNING, text + " name=" + scheduled.job().name() + " method=" + locked);
    }

    /** The argument of a call that repeats or makes up a tick. */
    private record CallOutOfTurn(RunOffer offer, Trigger trigger, Instant time) implements ScheduledExecution {
        @Override
        public Trigger getTrigger() {
            return trigger;
        }

        @Override
        public Instant getFireTime() {
            return time;
        }

        @Override
        public Instant getScheduledFireTime() {
            return offer.tick().orElse(time);
        }
    }
}
