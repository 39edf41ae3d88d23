package io.locker.jobs.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.JobScheduleInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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
