package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.jobs.history.JobRun.Ending;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Times one run, and writes its start and its end to the job's history. The caller orders the writes. */
public final class RecordedRun {
    private final JobClient client;
    private final JobHistoryStore history;
    private final Supplier<Optional<JobSchedule>> schedule;
    private @Nullable FencingToken grant;
    private long startedAt;
    private Duration took = Duration.ZERO;

    /** Creates the recorder of a run, given what says when the job is due again. No I/O. */
    public RecordedRun(JobClient client, JobHistoryStore history, Supplier<Optional<JobSchedule>> schedule) {
        this.client = client;
        this.history = history;
        this.schedule = schedule;
        startedAt = client.time().nanos();
    }

    /** Records the start, and returns the preceding run. The caller holds the job's lock with the given token. */
    public Optional<JobRun> recordStart(FencingToken token) throws InterruptedException {
        grant = token;
        try {
            return addStart(token, Duration.ZERO);
        } finally {
            startedAt = client.time().nanos();
        }
    }

    /** Notes the start of work that does not wait for {@link #recordStartAfterwards}. No I/O. */
    public void workBegins(FencingToken token) {
        grant = token;
        startedAt = client.time().nanos();
    }

    /** Records the start of work that has begun, and returns the preceding run. The work may end meanwhile. */
    public Optional<JobRun> recordStartAfterwards() throws InterruptedException {
        return addStart(Objects.requireNonNull(grant), client.since(startedAt));
    }

    private Optional<JobRun> addStart(FencingToken token, Duration age) throws InterruptedException {
        return history.addStart(
                new JobStart(client.holder(), token, Instant.now().minus(age), age, Liveness.ALIVE), schedule.get());
    }

    /** Removes the start of a run whose work never began. */
    public void withdrawStart() throws InterruptedException {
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
