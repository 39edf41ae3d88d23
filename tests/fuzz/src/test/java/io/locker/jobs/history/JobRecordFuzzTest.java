package io.locker.jobs.history;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.fuzz.RefusalChecks;
import io.locker.jobs.IntervalCondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** What anybody may have attached to the locks that store a job's records. */
@Tag("ci")
class JobRecordFuzzTest {
    static Stream<byte[]> values() {
        return Stream.of(
                        "locker ticks/1 10,30,40 -60,60,70",
                        "locker ticks/1 9999999999999999999,1,1",
                        "locker ticks/1 10,30,40 9223372036854775807,4611686018427387934,7",
                        "locker schedule/1 job\nclock 9 9\ntick 1 2\nrate 0 1\nmissed 1\nmiss 0 1 1\nresumed 2",
                        "locker schedule/1 job\nclock 9 9\nunserved 0 1\noverdue-after 3\npaused 4 a b",
                        "locker schedule/1 job\nclock 9 9\nhorizon 1 2\nresumed 3\nexempt 1 4",
                        "locker schedule/1 job\nclock 9 9\ntick 1 2\ndoubt 0 99\napplication a b",
                        "locker schedule/1 job\nclock 9 9\ntick 1 2\npaused 4 a\npaused-since 5",
                        "locker interval/1 7 -999999999999999999",
                        "locker runs/1 job\n1 2 3 1 5 a\nexception a.B\nschedule 6 12\nstarted 1 2 7 b")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("values")
    @FuzzTest
    void anyInputIsReadOrIgnored(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        IntervalCondition.writtenAt(text)
                .ifPresent(time -> RefusalChecks.checkSame(
                        Optional.of(time), IntervalCondition.writtenAt("locker interval/1 1 " + time.toEpochMilli())));
        StartedTicks.decode(text)
                .map(StartedTicks::encode)
                .ifPresent(ticks -> RefusalChecks.checkSame(
                        Optional.of(ticks), StartedTicks.decode(ticks).map(StartedTicks::encode)));
        AnnouncedScheduleCodec.decode(new AttachedValue(text, Duration.ZERO), true)
                .ifPresent(schedule -> {
                    TickEvidence none = new TickEvidence(new JobHistory(schedule.job, List.of()), new StartedTicks());
                    AttachedValue stored = new AttachedValue(AnnouncedScheduleCodec.encode(schedule), Duration.ZERO);
                    RefusalChecks.checkSame(
                            Optional.of(schedule.status(none)),
                            AnnouncedScheduleCodec.decode(stored, true).map(read -> read.status(none)));
                });
        JobHistory.decode(text)
                .map(JobHistory::encode)
                .ifPresent(runs -> RefusalChecks.checkSame(
                        Optional.of(runs), JobHistory.decode(runs).map(JobHistory::encode)));
    }
}
