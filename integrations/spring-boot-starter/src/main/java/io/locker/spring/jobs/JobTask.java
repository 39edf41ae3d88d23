package io.locker.spring.jobs;

import io.locker.jobs.scheduling.JobScheduler;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.spring.LockedJob;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;

/**
 * A wrapper of the task that calls a {@link LockedJob} method. It keeps the task's name and its choice of scheduler,
 * also for the calls out of turn.
 */
public abstract class JobTask implements SchedulingAwareRunnable, JobScheduler {
    final TaskScheduler scheduler;
    final BeanJob job;
    private final Runnable task;
    private final ScheduledJobs jobs;

    /** A task of Spring, and the job that it is taken to call. */
    record Target(Runnable task, BeanJob job, ScheduledJobs jobs) {}

    JobTask(Target target, TaskScheduler scheduler) {
        task = target.task;
        job = target.job;
        jobs = target.jobs;
        this.scheduler = scheduler;
    }

    /** Calls the method, whose job runs only on the offer that the function makes for it. */
    final void fire(Function<BeanJob, Optional<RunOffer>> offer) {
        if (!isCancelled()) {
            jobs.fire(task, called -> offer.apply(called.name().equals(job.name()) ? job : called));
        }
    }

    /** Ends the schedule of this task. A run in progress goes on. */
    abstract void cancel();

    @Override
    public final boolean sharesThreads() {
        return true;
    }

    @Override
    public final void schedule(RunOffer offer, Duration delay) {
        try {
            ScheduledFuture<?> _ = scheduler.schedule(
                    new CallOutOfTurn(offer), job.timetable().now().plus(delay));
        } catch (RejectedExecutionException shuttingDown) {
            // The run is left to the other instances.
        }
    }

    @Override
    public final @Nullable String getQualifier() {
        return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
    }

    @Override
    public final String toString() {
        return task.toString();
    }

    /** A call that repeats or makes up a run. */
    public final class CallOutOfTurn implements SchedulingAwareRunnable {
        public final RunOffer offer;

        CallOutOfTurn(RunOffer offer) {
            this.offer = offer;
        }

        @Override
        public void run() {
            fire(called -> called.name().equals(offer.name()) ? Optional.of(offer) : Optional.empty());
        }

        @Override
        public @Nullable String getQualifier() {
            return JobTask.this.getQualifier();
        }

        @Override
        public String toString() {
            return task.toString();
        }
    }
}
