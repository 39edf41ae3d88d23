package io.locker.spring;

import io.locker.jobs.RunCondition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;

/**
 * A wrapper of the task that calls a {@link LockedJob} method. It keeps the task's name and its choice of scheduler.
 */
abstract class JobTask implements SchedulingAwareRunnable {
    private final Runnable task;
    private final ScheduledJobs jobs;

    JobTask(Runnable task, ScheduledJobs jobs) {
        this.task = task;
        this.jobs = jobs;
    }

    JobTask(JobTask other) {
        this(other.task, other.jobs);
    }

    /** Calls the method, whose job starts only on the given condition. */
    final void fire(Function<JobMethod, RunCondition> condition) {
        jobs.fire(task, condition);
    }

    @Override
    public final @Nullable String getQualifier() {
        return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
    }

    @Override
    public final String toString() {
        return task.toString();
    }
}
