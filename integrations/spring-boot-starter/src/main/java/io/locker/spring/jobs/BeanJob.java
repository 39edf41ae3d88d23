package io.locker.spring.jobs;

import io.locker.api.LockName;
import io.locker.jobs.scheduling.ScheduledJob;
import io.locker.spring.LockedJob;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The job of one bean's {@link LockedJob} method. */
public final class BeanJob {
    private final JobMethod method;
    private final LockName name;
    private final JobTimetable timetable;
    private final Supplier<ScheduledJob> scheduled;
    private final AtomicReference<@Nullable JobTask> announcer = new AtomicReference<>();
    private final List<JobTask> tasks = new CopyOnWriteArrayList<>();

    BeanJob(JobMethod method, LockName name, JobTimetable timetable, Supplier<ScheduledJob> scheduled) {
        this.method = method;
        this.name = name;
        this.timetable = timetable;
        this.scheduled = scheduled;
    }

    JobMethod method() {
        return method;
    }

    LockName name() {
        return name;
    }

    JobTimetable timetable() {
        return timetable;
    }

    public ScheduledJob scheduled() {
        return scheduled.get();
    }

    /** Notes that Spring has scheduled a task of this job, and announces the ticks after the last one. */
    void taskScheduled(JobTask task) {
        tasks.add(task);
        if (!timetable.awaitsCron() && !timetable.awaitsInterval() && announcer.compareAndSet(null, task)) {
            scheduled().announce(task, method.catchUp());
        }
    }

    /** Ends the schedule of a bean that was replaced. Spring does not, if it has scheduled a proxy of the bean. */
    void cancel() {
        tasks.forEach(JobTask::cancel);
    }

    /** Returns whether Spring has cancelled the schedule, as it does when it destroys the bean. */
    boolean isCancelled() {
        JobTask task = announcer.get();
        return task != null && task.isCancelled();
    }
}
