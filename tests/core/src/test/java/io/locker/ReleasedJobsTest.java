package io.locker;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.api.JobScheduleInfo;
import io.locker.memory.VirtualTime;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Reads and changes the records of the jobs of each release, on a clock that stands still. */
@ParameterizedClass
@ReleasesWith("jobs")
final class ReleasedJobsTest {
    @AutoClose
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withTime(new VirtualTime()));

    private final Path fixture;

    ReleasedJobsTest(String release) {
        fixture = ReleasedData.named(release + "/jobs").directory();
    }

    @BeforeEach
    void load() throws IOException, InterruptedException {
        for (String record : Files.readString(fixture.resolve("records.txt")).split("\n----\n", -1)) {
            String[] nameAndValue = record.split("\n", 2);
            if (!record.isEmpty()) {
                try (Hold hold = locker.lock(nameAndValue[0]).acquire()) {
                    hold.attach(nameAndValue[1], Duration.ofDays(1));
                }
            }
        }
    }

    @Test
    void schedulesPausesAndRunsAreReadAsTheReleaseReadThem() throws IOException {
        List<String> reported = Files.readAllLines(fixture.resolve("jobs.txt"));

        assertThat(reported.stream()
                        .map(line -> line.split(" ", 2)[0])
                        .distinct()
                        .flatMap(job -> describe(job).stream()))
                .isNotEmpty()
                .containsExactlyElementsOf(reported);
    }

    @Test
    void aPauseLastsUntilTheJobIsResumed() throws InterruptedException {
        DistributedJob job = locker.job("paused");
        Instant tick = job.inspectSchedule().nextTick().orElseThrow();

        assertThat(job.runOnceFor(tick, hold -> {})).isFalse();
        assertThat(job.resume()).isTrue();
        assertThat(job.runOnceFor(tick, hold -> {})).isTrue();
    }

    @Test
    void missedTicksSurviveARewrite() throws InterruptedException {
        DistributedJob job = locker.job("missed");
        JobScheduleInfo before = job.inspectSchedule();

        assertThat(job.pause()).isTrue();

        assertThat(job.inspectSchedule().missedTicks()).isNotEmpty().isEqualTo(before.missedTicks());
    }

    private List<String> describe(String name) {
        DistributedJob job = locker.job(name);
        JobScheduleInfo schedule = job.inspectSchedule();
        List<String> lines = new ArrayList<>();
        lines.add(name + " state=" + job.inspect().state() + " next=" + schedule.nextTick() + " missed="
                + schedule.missedCount());
        schedule.missedTicks().forEach(miss -> lines.add(name + " missed " + miss.tick() + " " + miss.age()));
        schedule.pause().ifPresent(pause -> lines.add(name + " paused " + pause.at() + " " + pause.by()));
        job.inspect()
                .runs()
                .forEach(run -> lines.add(name + " ran " + run.startedAt() + " " + run.state() + " "
                        + run.token().value() + " " + run.failure() + " " + run.holder()));
        return lines;
    }
}
