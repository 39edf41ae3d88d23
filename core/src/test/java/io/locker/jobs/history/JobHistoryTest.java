package io.locker.jobs.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.FencingToken;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobRun.Ending;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a history keeps, and how it is stored. */
final class JobHistoryTest {
    private static final LockName JOB = new LockName("job");
    private static final Duration DAY = Duration.ofDays(1);
    private static final Optional<JobSchedule> DAILY = Optional.of(JobSchedule.ofPeriod(DAY));

    private final VirtualTime time = new VirtualTime();
    private long lastToken;

    private JobRun run(int exitCode, Duration age) {
        return new JobRun(
                "web-2:811",
                new FencingToken(++lastToken),
                exitCode,
                new JobRun.Timing(Instant.EPOCH, age, Duration.ZERO));
    }

    private static JobHistoryStore storeOf(Locker locker, LockName job) {
        return LockJob.of(locker.job(job.value())).history();
    }

    private Locker open() {
        return Locker.open(
                "memory:" + UUID.randomUUID(),
                LockerOptions.defaults().withLease(DAY.multipliedBy(10)).withTime(time));
    }

    @Test
    void theLastSuccessOutlastsManyFailuresButNotTheMaximumAge() {
        JobRun success = run(0, DAY);
        JobHistory history = new JobHistory(JOB, List.of(success));
        for (int i = 0; i < 30; i++) {
            history = history.with(run(1, Duration.ZERO), DAY);
        }

        assertThat(history.runs()).hasSize(JobHistory.MAX_RUNS + 1);
        assertThat(history.lastSuccess()).contains(success);
        assertThat(history.with(run(1, Duration.ZERO), DAY.minusMillis(1)).lastSuccess())
                .isEmpty();
    }

    @Test
    void onlyARecentSuccessPassesTheCheck() {
        JobHistory history = new JobHistory(
                JOB, List.of(run(1, Duration.ZERO), run(0, DAY.multipliedBy(-9)), run(0, DAY.multipliedBy(2))));

        assertThat(history.hasSucceededWithin(DAY)).isFalse();
        assertThat(history.hasSucceededWithin(DAY.multipliedBy(2))).isTrue();
    }

    @Test
    void agesFollowTheBackendsClockAcrossRewrites() throws InterruptedException {
        try (Locker locker = open()) {
            JobHistoryStore store = storeOf(locker, JOB);
            store.addEnd(token -> run(0, Duration.ZERO), Optional.empty());
            time.advance(Duration.ofHours(2));
            store.addEnd(token -> run(1, Duration.ZERO), Optional.empty());
            time.advance(Duration.ofHours(1));

            assertThat(store.read().runs())
                    .extracting(run -> run.timing().age().toHours())
                    .containsExactly(1L, 3L);
        }
    }

    @Test
    void aFullHistoryOfTheLongestNamesFits() throws InterruptedException {
        LockName longest = new LockName("\u00f6".repeat(LockName.MAX_CHARACTERS));
        JobRun.Timing timing = new JobRun.Timing(Instant.parse("2200-01-01T00:00:00Z"), DAY.multipliedBy(80), DAY);
        try (Locker locker = open()) {
            JobHistoryStore store = storeOf(locker, longest);
            for (int i = 0; i <= JobHistory.MAX_RUNS; i++) {
                JobRun run = new JobRun(
                        "h".repeat(160), new FencingToken(Long.MAX_VALUE - i), i * 20, timing, Ending.NOT_STARTED);
                store.addEnd(token -> run, DAILY);
            }

            assertThat(store.read()).satisfies(history -> {
                assertThat(history.job()).isEqualTo(longest);
                assertThat(history.runs()).hasSize(JobHistory.MAX_RUNS + 1);
            });
        }
    }

    @Test
    void aJobTurnsOverdueByTheBackendsClockAndStaysSo() throws InterruptedException {
        try (Locker locker = open()) {
            JobHistoryStore store = storeOf(locker, JOB);
            store.addEnd(token -> run(0, Duration.ZERO), Optional.of(JobSchedule.ofPeriod(DAY.multipliedBy(60))));
            store.addEnd(token -> run(0, Duration.ZERO), Optional.empty());

            time.advance(DAY.multipliedBy(119));
            assertThat(store.read().state()).isEqualTo(JobState.SUCCEEDED);
            time.advance(DAY.multipliedBy(2));
            assertThat(store.read().state()).isEqualTo(JobState.OVERDUE);
            time.advance(DAY.multipliedBy(80));
            assertThat(store.read().state()).isEqualTo(JobState.OVERDUE);
        }
    }

    @Test
    void aDeadRunStaysInTheHistoryUntilItReportsItsEnd() throws InterruptedException {
        try (Locker locker = open()) {
            JobHistoryStore store = storeOf(locker, JOB);
            JobRun frozen = run(79, Duration.ZERO);
            store.addStart(
                    new JobStart("web-1:7", frozen.token(), Instant.EPOCH, Duration.ZERO, Liveness.ALIVE), DAILY);
            store.addEnd(token -> run(0, Duration.ZERO), DAILY);
            assertThat(store.read().runs()).extracting(JobRun::result).containsExactly("succeeded", "died");

            store.addEnd(token -> new JobRun("web-1:7", frozen.token(), 79, frozen.timing()), DAILY);

            assertThat(store.read().runs()).extracting(JobRun::exitCode).containsExactly(0, 79);
        }
    }

    @Test
    void aSkippedRunRestoresAScheduleButCreatesNoJob() throws InterruptedException {
        try (Locker locker = open()) {
            JobHistoryStore store = storeOf(locker, JOB);
            store.updateSchedule(DAILY.orElseThrow());
            assertThat(locker.names("", "", 10)).isEmpty();

            store.addEnd(token -> run(0, Duration.ZERO), Optional.empty());
            store.updateSchedule(DAILY.orElseThrow());

            assertThat(store.read().schedule()).isEqualTo(DAILY);
        }
    }

    @Test
    void aValueOfAnotherKindIsNotReplaced() throws InterruptedException {
        try (Locker locker = open()) {
            locker.lock("job~runs").run(hold -> hold.attach("mine", DAY));

            assertThatThrownBy(() -> storeOf(locker, JOB).addEnd(token -> run(0, DAY), DAILY))
                    .isInstanceOf(NotPermittedException.class);
            assertThat(locker.lock("job~runs").inspect().value().orElseThrow().text())
                    .isEqualTo("mine");
        }
    }

    @Test
    void aFullHistoryDropsOldExceptionsBeforeItDropsRuns() {
        String holder = "h".repeat(160);
        Optional<String> exception = Optional.of("E".repeat(200));
        JobRun run = new JobRun(
                holder, new FencingToken(Long.MAX_VALUE), 1, run(1, DAY).timing(), Ending.EXITED, exception);
        JobHistory full = new JobHistory(JOB, Collections.nCopies(11, run))
                .with(new JobStart(holder, run.token(), Instant.EPOCH, DAY, Liveness.UNKNOWN));

        JobHistory read = JobHistory.decode(full.encode()).orElseThrow();

        assertThat(full.encode()).hasSizeLessThanOrEqualTo(4_000);
        assertThat(read.running()).hasSize(1);
        assertThat(read.runs()).hasSize(11).startsWith(run);
        assertThat(read.runs().get(10).exception()).isEmpty();
    }

    @Test
    void malformedLinesAreSkipped() {
        String text = "locker runs/1 job\n\nx\n0 0 0 0 0 a\n0 0 0 0 9999999999999999999 a\n0 86400000 0 3 1 web-2:811";

        assertThat(JobHistory.decode(text)).contains(new JobHistory(JOB, List.of(run(3, DAY))));
        assertThat(JobHistory.decode("locker runs/1 ")).isEmpty();
        assertThat(JobHistory.decode("")).isEmpty();
    }
}
