package io.locker.jobs;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.fuzz.RefusalChecks;
import java.nio.charset.StandardCharsets;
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
        JobHistory.decode(text)
                .map(JobHistory::encode)
                .ifPresent(runs -> RefusalChecks.checkSame(
                        Optional.of(runs), JobHistory.decode(runs).map(JobHistory::encode)));
    }
}
