package io.locker.jobs.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state that follows from a stored history. */
final class JobStateTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing recorded           | UNKNOWN   | schedule 1000 2000
            a recent success           | SUCCEEDED | 0 2000 0 0 1 a;schedule 1000 2000
            an old success             | OVERDUE   | 0 2001 0 0 1 a;schedule 1000 2000
            no schedule                | SUCCEEDED | 0 999999999 0 0 1 a
            a long run has just ended  | SUCCEEDED | 0 9000 8000 0 1 a;schedule 1000 2000
            a success in the future    | OVERDUE   | 0 -9000 0 0 1 a;schedule 1000 2000
            an old failure             | FAILED    | 0 9000 0 3 1 a;schedule 1000 2000
            a stopped run              | FAILED    | 0 0 0 143 2 a;ending stopped;0 9 0 0 1 a
            a dead run                 | DIED      | 0 0 0 137 2 a;ending died;0 9 0 0 1 a
            a success after a dead run | SUCCEEDED | 0 0 0 0 2 a;0 9 0 137 1 a;ending died
            a first run                | RUNNING   | started 0 5 1 a
            a late run                 | RUNNING   | 0 9000 0 0 1 a;schedule 1000 2000;started 0 5 2 a
            a run after a failure      | FAILED    | 0 9000 0 3 1 a;started 0 5 2 a
            a run of under a minute    | RUNNING   | schedule 1 2;started 0 60000 2 a
            a run within the schedule  | RUNNING   | schedule 50000 100000;started 0 90000 2 a
            a run as long as usual     | RUNNING   | 0 900000 50000 0 1 a;schedule 1 2;started 0 90000 2 a
            a run that hangs           | OVERDUE   | 0 900000 40000 0 1 a;schedule 1 2;started 0 90000 2 a
            """)
    void theStateOfAJobIsDerivedFromItsHistory(String situation, JobState state, String lines) {
        String value = "locker runs/1 job\n" + lines.replace(';', '\n');

        JobHistory history = JobHistory.decode(value).orElseThrow();

        assertThat(history.state()).as(situation).isEqualTo(state);
        assertThat(history.encode()).isEqualTo(value);
    }

    @Test
    void startsThatDoNotFitIntoAValueAreOmitted() {
        JobHistory history = new JobHistory(new LockName("job"), List.of());
        for (int i = 1; i <= 100; i++) {
            history = history.with(
                    new JobStart("h".repeat(160), new FencingToken(i), Instant.EPOCH, Duration.ZERO, Liveness.UNKNOWN));
        }

        assertThat(history.encode()).hasSizeBetween(3_800, 4_000);
        assertThat(JobHistory.decode(history.encode()).orElseThrow().running())
                .startsWith(history.running().get(0));
    }
}
