package io.locker.jobs;

import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.Tick;
import io.locker.jobs.history.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The timetable that a caller of {@code runOnceFor} reveals. Its clock shows the first tick at the time of the call,
 * which is {@code calledAt} on the client's clock.
 */
record TwoTicks(JobClient client, Tick first, long calledAt) implements Timetable {

    @Override
    public Instant now() {
        return first.at().plus(client.since(calledAt));
    }

    @Override
    public Optional<Instant> timeAfter(Instant time) {
        return Optional.of(first.next()).filter(time::isBefore);
    }

    @Override
    public boolean isComplete() {
        return false;
    }

    @Override
    public Tick tickAt(Instant time) {
        return new Tick(time, first.gap());
    }

    /**
     * Returns when the job is due again. After a run that outlasts the next tick, the ticks are taken to be regular.
     */
    Optional<JobSchedule> schedule() {
        long gap = Math.max(1, first.gap().toMillis());
        Duration due = Duration.ofMillis(gap - client.since(calledAt).toMillis() % gap);
        return Optional.of(JobSchedule.dueIn(due, JobSchedule.graceFor(first.gap())));
    }
}
