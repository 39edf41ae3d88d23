package io.locker.jobs;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.jobs.JobRun.Ending;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Times one run, and writes its start and its end to the job's history. Not thread-safe. */
public final class RecordedRun {
    private final JobClient client;
    private final JobHistoryStore history;
    private final Supplier<Optional<JobSchedule>> schedule;
    private @Nullable FencingToken grant;
    private long startedAt;
    private Duration took = Duration.ZERO;

    RecordedRun(JobClient client, JobHistoryStore history, Supplier<Optional<JobSchedule>> schedule) {
        this.client = client;
        this.history = history;
        this.schedule = schedule;
        startedAt = client.time().nanos();
    }

    /** Records the start, and returns the preceding run. The caller holds the job's lock with the given token. */
    public Optional<JobRun> recordStart(FencingToken token) throws InterruptedException {
        grant = token;
        try {
            return history.addStart(
                    new JobStart(client.holder(), token, Instant.now(), Duration.ZERO, Liveness.ALIVE), schedule.get());
        } finally {
            startedAt = client.time().nanos();
        }
    }

    /** Removes the start of a run whose work never began. */
    void withdrawStart() throws InterruptedException {
        history.remove(Objects.requireNonNull(grant));
    }

    /** Notes the duration of the work. No I/O. */
    public void workEnded() {
        took = client.since(startedAt);
    }

    /** Records the end, in place of any end that this run has recorded before. */
    public void recordEnd(Ending ending, int exitCode, Optional<String> exception) throws InterruptedException {
        Duration age = client.since(startedAt);
        JobRun.Timing timing = new JobRun.Timing(Instant.now().minus(age), age, took);
        history.addEnd(
                spare -> new JobRun(
                        client.holder(), Objects.requireNonNullElse(grant, spare), exitCode, timing, ending, exception),
                schedule.get());
    }
}
