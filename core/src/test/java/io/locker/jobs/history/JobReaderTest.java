package io.locker.jobs.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.NotPermittedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reader tells a dead run from one that starts or ends between its reads. */
final class JobReaderTest {
    private static final LockName JOB = new LockName("job");
    private static final LockName RUNS = JobHistory.lockOf(JOB);

    /** The successive states of two runs: the token that holds the job's lock, or 0, and the history. */
    private static final List<Map.Entry<Integer, String>> TWO_RUNS = List.of(
            Map.entry(0, ""),
            Map.entry(1, ""),
            Map.entry(1, "started 0 0 1 a"),
            Map.entry(1, "0 0 0 0 1 a"),
            Map.entry(0, "0 0 0 0 1 a"),
            Map.entry(2, "0 0 0 0 1 a"),
            Map.entry(2, "0 0 0 0 1 a\nstarted 0 0 2 a"),
            Map.entry(2, "0 0 0 0 2 a\n0 0 0 0 1 a"),
            Map.entry(0, "0 0 0 0 2 a\n0 0 0 0 1 a"));

    private final List<LockName> reads = new ArrayList<>();

    @Test
    void noInterleavingOfSuccessfulRunsIsReportedAsACrash() {
        for (int first = 0; first < TWO_RUNS.size(); first++) {
            for (int second = first; second < TWO_RUNS.size(); second++) {
                for (int third = second; third < TWO_RUNS.size(); third++) {
                    LockStatus job = jobLock(TWO_RUNS.get(second).getKey(), Liveness.ALIVE);

                    JobHistory history = read(
                            TWO_RUNS.get(first).getValue(),
                            job,
                            TWO_RUNS.get(third).getValue());

                    assertThat(history.runs())
                            .as("reads at %d, %d, %d", first, second, third)
                            .allMatch(JobRun::succeeded);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, ALIVE, RUNNING", "1, UNKNOWN, RUNNING", "1, DEAD, DIED", "0, ALIVE, DIED", "2, ALIVE, DIED"})
    void aRunLivesOnlyWhileItsOwnGrantDoes(int token, Liveness liveness, JobState state) {
        JobHistory history = read("started 0 0 1 a", jobLock(token, liveness), "started 0 0 1 a");

        assertThat(history.state()).isEqualTo(state);
        assertThat(history.running()).allMatch(start -> start.liveness() == liveness);
    }

    @Test
    void aJobWithoutAnUnfinishedRunCostsNoRead() {
        assertThat(read("0 0 0 0 1 a", jobLock(0, Liveness.ALIVE), "").state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(reads).isEmpty();
    }

    @Test
    void aHiddenJobLockLeavesTheLivenessUnknown() {
        JobReader reader = new JobReader(
                names -> {
                    throw new NotPermittedException("The user may not inspect the lock.", null);
                },
                true);

        assertThat(reader.historiesIn(List.of(historyLock("started 0 0 1 a"))).values())
                .flatMap(JobHistory::running)
                .extracting(JobStart::liveness)
                .containsExactly(Liveness.UNKNOWN);
    }

    private JobHistory read(String before, LockStatus job, String after) {
        JobReader reader = new JobReader(
                names -> {
                    reads.addAll(names);
                    return List.of(names.contains(JOB) ? job : new LockStatus(historyLock(after), Map.of()));
                },
                true);
        return reader.historiesIn(List.of(historyLock(before)))
                .values()
                .iterator()
                .next();
    }

    private static LockInfo historyLock(String lines) {
        LockInfo.AttachedValue value = new LockInfo.AttachedValue("locker runs/1 job\n" + lines, Duration.ZERO);
        return new LockInfo(RUNS, 0, List.of(), List.of(), Optional.of(value), false, false);
    }

    private static LockStatus jobLock(int token, Liveness liveness) {
        List<LockInfo.Holder> holders = new ArrayList<>();
        if (token > 0) {
            LockInfo.GrantInfo grant = new LockInfo.GrantInfo(new FencingToken(token), Optional.empty(), false, false);
            holders.add(new LockInfo.Holder("a", "s", "", new LockInfo.Share(LockMode.EXCLUSIVE, 0), grant));
        }
        return new LockStatus(
                new LockInfo(JOB, 0, holders, List.of(), Optional.empty(), false, false), Map.of("s", liveness));
    }
}
