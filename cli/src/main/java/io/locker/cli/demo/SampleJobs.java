package io.locker.cli.demo;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.ui.jobs.JobHistory;
import io.locker.ui.jobs.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Invented job histories for {@link SampleActivity}. */
final class SampleJobs {
    private static final Duration DAY = Duration.ofDays(1);

    private SampleJobs() {}

    /** Records three jobs. One of them has failed, and the client is running another. */
    static void record(Locker client) throws InterruptedException {
        record(client, "backup", DAY, List.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        record(client, "send-invoices", Duration.ofHours(6), List.of(2, 2, 0, 0, 0, 0, 1, 0, 0, 0));
        record(client, "purge-carts", Duration.ofHours(1), List.of(0, 0, 0, 75, 0, 0, 0, 0));
        var unused = client.lock("backup").acquire(AcquireOptions.defaults().purpose("pg_dump"));
    }

    private static void record(Locker client, String name, Duration period, List<Integer> exitCodes)
            throws InterruptedException {
        LockName job = new LockName(name);
        try (Hold hold = client.lock(JobHistory.lockOf(job).value()).acquire()) {
            List<JobRun> runs = new ArrayList<>();
            for (int i = 0; i < exitCodes.size(); i++) {
                Duration age = period.multipliedBy(i + 1L);
                Duration duration = period.dividedBy(exitCodes.get(i) == 0 ? 40 + i * 37L % 60 : 600);
                FencingToken token = new FencingToken(hold.token().value() - age.toMillis());
                JobRun.Timing timing = new JobRun.Timing(Instant.now().minus(age), age, duration);
                runs.add(new JobRun("batch-" + (1 + i % 2) + ":" + (7100 - 83 * i), token, exitCodes.get(i), timing));
            }
            hold.attach(new JobHistory(job, runs).encode(), DAY.multipliedBy(30));
        }
    }
}
