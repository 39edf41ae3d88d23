package io.locker.ui.jobs;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobStart;
import io.locker.testsupport.compatibility.ApiContract;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Checks {@code api.txt}. The module offers no Java types to programs; it is published because the server needs it. The
 * listing has the formats that it reads from the backend, which all versions share.
 */
class PublicApiTest extends ApiContract {

    @Override
    protected List<String> otherLines() {
        LockName job = new LockName("JOB");
        JobRun.Timing timing = new JobRun.Timing(Instant.ofEpochMilli(1), Duration.ofMillis(2), Duration.ofMillis(3));
        JobHistory history = new JobHistory(job, List.of(new JobRun("HOLDER", new FencingToken(5), 4, timing)));
        JobHistory full = new JobHistory(
                        job, List.of(new JobRun("HOLDER", new FencingToken(5), 4, timing, JobRun.Ending.STOPPED)))
                .with(JobSchedule.ofPeriod(Duration.ofMillis(6)))
                .with(new JobStart("HOLDER", new FencingToken(7), timing.startedAt(), timing.age(), Liveness.ALIVE));
        return List.of(
                "lock of a job history: " + JobHistory.lockOf(job),
                "value of a job history: " + history.encode().replace("\n", "\\n"),
                "optional lines of a job history: "
                        + full.encode().substring(history.encode().length()).replace("\n", "\\n"),
                "purpose of a nested run: " + new RunPurpose("TEXT", "SESSION").encode());
    }
}
