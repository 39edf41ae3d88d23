package io.locker.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockInfo.AttachedValue;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class OncePerRecordTest {

    @Nested
    class TheAgeOfASuccess {

        @Test
        void isCountedFromTheStartOfTheCommand() {
            String record = OncePerRecord.record(Duration.ofSeconds(7));
            Optional<AttachedValue> value = Optional.of(new AttachedValue(record, Duration.ofSeconds(2)));
            assertThat(OncePerRecord.age(value)).contains(Duration.ofSeconds(9));
        }

        @Test
        void comesFromTheWallClockIfTheBackendHasNoClock() {
            String record = OncePerRecord.recordWithWallClock(Duration.ofHours(7));
            assertThat(OncePerRecord.age(Optional.of(new AttachedValue(record, Duration.ZERO)))
                            .orElseThrow())
                    .isBetween(Duration.ofHours(6), Duration.ofHours(8));
        }

        @Test
        void coversOnlyRunsThatWereRequestedWithinThePeriod() {
            Duration period = Duration.ofMinutes(4);
            assertThat(OncePer.covers(period, Duration.ofMinutes(7), Duration.ofMinutes(6)))
                    .isTrue();
            assertThat(OncePer.covers(period, Duration.ofMinutes(7), Duration.ofMinutes(2)))
                    .isFalse();
            assertThat(OncePer.covers(period, Duration.ofMinutes(-1), Duration.ZERO))
                    .isTrue();
            assertThat(OncePer.covers(period, Duration.ofDays(-1), Duration.ZERO))
                    .isFalse();
        }

        @Test
        void isUnknownWithoutARecord() {
            assertThat(OncePerRecord.age(Optional.empty())).isEmpty();
        }

        @Test
        void isUnknownIfSomethingElseIsAttached() {
            for (String text : new String[] {
                "",
                "hello",
                "locker run succeeded, started at noon",
                "locker run succeeded, started x ms before this",
                "locker run succeeded, started  ms before this"
            }) {
                assertThat(OncePerRecord.age(Optional.of(new AttachedValue(text, Duration.ZERO))))
                        .as(text)
                        .isEmpty();
            }
        }
    }
}
