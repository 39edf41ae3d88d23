package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.JobScheduleInfo;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.ScheduleStatus;
import io.locker.ui.model.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Scripts read the exit code of a command, which a Java job does not have. */
final class JobOutputTest {
    private static final JobRun.Timing TIMING = new JobRun.Timing(Instant.EPOCH, Duration.ZERO, Duration.ZERO);

    @Test
    void aCommandHasItsExitCode() {
        assertThat(results(false, success("vm:1"))).containsExactly("exit code 0");
    }

    @Test
    void aCommandKeepsItsExitCodeInAJobWithAnAnnouncedSchedule() {
        assertThat(results(true, success("vm:1"))).containsExactly("exit code 0");
    }

    @Test
    void aCommandKeepsItsExitCodeAmongTheRunsOfAnApplication() {
        assertThat(results(true, success("vm:1"), success("shop on vm:2"), success("worker")))
                .containsExactly("exit code 0", "succeeded", "succeeded");
    }

    private static JobRun success(String holder) {
        return new JobRun(holder, new FencingToken(1), 0, TIMING);
    }

    private static List<String> results(boolean isAnnounced, JobRun... runs) {
        JobScheduleInfo ticks = new JobScheduleInfo(Optional.empty(), 0, List.of(), Optional.empty());
        ScheduleStatus status = new ScheduleStatus(
                ticks, isAnnounced, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        JobHistory history = new JobHistory(new LockName("job"), List.of(runs), List.of(), Optional.empty(), status);
        return JobOutput.page(JobStatus.of(history, Optional.empty()))
                .lines()
                .skip(1)
                .map(row -> row.replaceAll(".*Z  | after .*", ""))
                .toList();
    }
}
