package io.locker.ui.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.JobState;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import org.junit.jupiter.api.Test;

/** A stored history may have only the lines of its runs, without their endings. */
final class ReleasedJobHistoryTest {
    private static final String RUNS_ONLY =
            "locker runs/1 job\n0 9 0 1 6 f:6\n0 9 0 137 4 d:4\n0 9 0 143 3 c:3\n0 9 0 127 2 b:2\n0 9 0 0 1 a:1";

    @Test
    void theExitCodesAloneShowWhichRunsFailed() {
        JobHistory history = JobHistory.decode(RUNS_ONLY).orElseThrow();

        assertThat(history.state()).isEqualTo(JobState.FAILED);
        assertThat(history.runs()).extracting(JobRun::succeeded).containsExactly(false, false, false, false, true);
    }
}
