package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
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
    private @Nullable SideRequest<?> readOfHistory;
    private long startedAt;
    private Duration took = Duration.ZERO;

    /** Creates the recorder of a run, given what says when the job is due again. No I/O. */
    public RecordedRun(JobClient client, LockName job, Supplier<Optional<JobSchedule>> schedule) {
        this.client = client;
        history = new JobHistoryStore(client, job);
        this.schedule = schedule;
        startedAt = client.time().nanos();
    }

    /** Starts to read the history for the record of the start, which follows shortly. Does not wait. */
    public void readAhead() {
        readOfHistory = SideRequest.start(client, history.record()::readAhead);
    }

    /** Returns the history's record if this run has swapped it moments ago. No I/O. */
    public Optional<LockInfo> justWritten() {
        return history.record().justSeen();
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
        Instant startOfWork = Instant.now().minus(age);
        long calledAt = client.time().nanos();
        if (readOfHistory != null) {
            readOfHistory.await();
        }
        JobStart start =
                new JobStart(client.holder(), token, startOfWork, age.plus(client.since(calledAt)), Liveness.ALIVE);
        return history.addStart(start, schedule.get());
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
