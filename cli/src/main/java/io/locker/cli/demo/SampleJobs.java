package io.locker.cli.demo;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobStart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Invented job histories for {@link SampleActivity}. */
final class SampleJobs {
    private static final Duration DAY = Duration.ofDays(1);
    private static final long TOKENS_PER_MILLISECOND = 1000 * 1024;

    private SampleJobs() {}

    /** Records a job in each state. The client is running one of them. */
    static void record(Locker client) throws InterruptedException {
        Hold backup = client.lock("backup").acquire(AcquireOptions.defaults().purpose("pg_dump"));
        String holder = client.lock("backup").inspect().holders().getFirst().holder();
        store(
                client,
                history("backup", DAY, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)
                        .with(start(holder, backup.token(), Duration.ZERO)));
        store(client, history("send-invoices", Duration.ofHours(6), 2, 2, 0, 0, 0, 0, 1, 0, 0, 0));
        store(client, history("purge-carts", Duration.ofHours(1), 0, 0, 0, 75, 0, 0, 0, 0));
        store(
                client,
                history("export-orders", DAY, 0, 0, 0, 0)
                        .with(start("batch-2:7342", backup.token(), Duration.ofHours(2))));
        store(
                client,
                history("renew-certificates", DAY.multipliedBy(3), 0, 0, 0).with(JobSchedule.ofPeriod(DAY)));
    }

    private static JobStart start(String holder, FencingToken token, Duration age) {
        return new JobStart(holder, token, Instant.now().minus(age), age, Liveness.UNKNOWN);
    }

    private static JobHistory history(String name, Duration period, int... exitCodes) {
        List<JobRun> runs = new ArrayList<>();
        for (int i = 0; i < exitCodes.length; i++) {
            Duration age = period.multipliedBy(i + 1L);
            Duration duration = period.dividedBy(exitCodes[i] == 0 ? 40 + i * 37L % 60 : 600);
            Instant startedAt = Instant.now().minus(age);
            FencingToken token = new FencingToken(startedAt.toEpochMilli() * TOKENS_PER_MILLISECOND);
            JobRun.Timing timing = new JobRun.Timing(startedAt, age, duration);
            runs.add(new JobRun("batch-" + (1 + i % 2) + ":" + (7100 - 83 * i), token, exitCodes[i], timing));
        }
        return new JobHistory(new LockName(name), runs).with(JobSchedule.ofPeriod(period));
    }

    private static void store(Locker client, JobHistory history) throws InterruptedException {
        try (Hold hold = client.lock(JobHistory.lockOf(history.job()).value()).acquire()) {
            hold.attach(history.encode(), DAY.multipliedBy(30));
        }
    }
}
