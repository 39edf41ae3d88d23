package io.locker.jobs.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.JobScheduleInfo;
import io.locker.api.JobState;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tick a starting instance may make up, and how the record is stored. */
class AnnouncedScheduleTest {
    private static final LockName JOB = new LockName("job");

    private final TickEvidence evidence = new TickEvidence(new JobHistory(JOB, List.of()), new StartedTicks());
    private final AnnouncedSchedule schedule = new AnnouncedSchedule(JOB, minute(10));

    private record Hourly(Instant now) implements Timetable {
        @Override
        public Optional<Instant> timeAfter(Instant time) {
            return Optional.of(time.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1)));
        }
    }

    private record Lenient(boolean isOverdueAfterDefault) implements Timetable {
        @Override
        public Instant now() {
            return minute(10);
        }

        @Override
        public Optional<Instant> timeAfter(Instant time) {
            return new Hourly(now()).timeAfter(time);
        }

        @Override
        public Optional<Duration> overdueAfter() {
            return Optional.of(Duration.ofHours(1));
        }
    }

    AnnouncedScheduleTest() {
        schedule.replace(new Hourly(minute(10)), minute(10), minute(10));
    }

    private static Instant minute(long number) {
        return Instant.ofEpochSecond(60 * number);
    }

    private Optional<Instant> toCatchUpAt(long minute) {
        schedule.now = minute(minute);
        schedule.settle(evidence);
        return schedule.unstartedAt(schedule.now, evidence).map(Tick::at);
    }

    @Test
    void aFirstDeployHasNothingToCatchUp() {
        assertThat(toCatchUpAt(10)).isEmpty();
    }

    @Test
    void onlyTheLatestTickIsMadeUp() {
        assertThat(toCatchUpAt(190)).contains(minute(180));
        evidence.ticks().add(minute(180).toEpochMilli(), minute(240).toEpochMilli());
        assertThat(toCatchUpAt(200)).isEmpty();
    }

    @Test
    void aTickInAPauseIsNotMadeUp() {
        schedule.pause = new JobScheduleInfo.Pause("ann", minute(10));
        assertThat(toCatchUpAt(70)).isEmpty();
        schedule.pause = null;
        assertThat(toCatchUpAt(80)).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # situation              | seconds | schedule                                      | limit in the history
            a poller                 | 240     | delay 120000 0                                | 240000
            a frequent cron job      | 1200    | tick 1000 600000                              | 1200000
            an hourly job            | 3600    | rate 3600000 0                                | 7200000
            a poller of Quarkus      | 240     | rate 120000 0;overdue-after 120000 default    | 240000
            that of a whole rate     | 120     | rate 120000 0;overdue-after 120000            | 240000
            a grace period of a user | 90      | rate 120000 0;overdue-after 90000             | 210000
            that of a whole delay    | 120     | delay 120000 0;overdue-after 120000           | 240000
            a long one               | 10800   | tick 90000000 86400000;overdue-after 10800000 | 97200000
            only a past pause        | 86400   | resumed 0                                     | 86400000
            """)
    void aRunAfterShortSuccessesHangsAfterItsLimit(String situation, long seconds, String lines, long limit) {
        AttachedValue stored =
                new AttachedValue("locker schedule/1 job\nclock 0 0\n" + lines.replace(';', '\n'), Duration.ZERO);
        Stream<JobState> states = Stream.of(seconds, seconds + 1).map(age -> {
            JobHistory history = JobHistory.decode("locker runs/1 job\n0 99000000 5 0 1 a\nschedule 0 " + limit
                            + "\nstarted 0 " + age * 1000 + " 2 a")
                    .orElseThrow();
            AnnouncedSchedule read = AnnouncedScheduleCodec.decode(stored, true).orElseThrow();
            return history.withStatus(read.status(new TickEvidence(history, new StartedTicks())))
                    .state();
        });
        assertThat(states).as(situation).containsExactly(JobState.RUNNING, JobState.OVERDUE);
    }

    @Test
    void theRecordKeepsWhetherAUserChoseTheGracePeriod() {
        schedule.extend(new Lenient(true));
        AttachedValue stored = new AttachedValue(AnnouncedScheduleCodec.encode(schedule), Duration.ZERO);
        AnnouncedSchedule read = AnnouncedScheduleCodec.decode(stored, true).orElseThrow();
        assertThat(read.isStaleFor(new Lenient(true))).isFalse();
        assertThat(read.isStaleFor(new Lenient(false))).isTrue();
    }

    @Test
    void aStoredRecordAgesAndSkipsUnknownLines() {
        String text =
                "locker schedule/1 job\nclock 0 0\ntick 60000 60000\nlater 1\ntick x\ntick 120000 60000\nmissed 4";
        AnnouncedSchedule read = AnnouncedScheduleCodec.decode(new AttachedValue(text, Duration.ofMinutes(2)), true)
                .orElseThrow();
        JobScheduleInfo info = read.status(evidence).info();
        assertThat(info.missedCount()).isEqualTo(5);
        assertThat(info.nextTick()).contains(minute(2));
    }
}
