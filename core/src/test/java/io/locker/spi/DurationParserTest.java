package io.locker.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationParserTest {
    @ParameterizedTest
    @CsvSource({
        "10,10000",
        "0,0",
        ".5,500",
        "90s,90000",
        "1m30s,90000",
        "1.5h,5400000",
        "500 ms,500",
        "PT10S,10000",
        "pt0.5s,500",
        "' 2 h 5 min ',7500000",
        "2 days,172800000",
        "1s1ms,1001"
    })
    void aValidDurationIsParsed(String text, long millis) {
        assertThat(DurationParser.parse(text, TimeUnit.SECONDS)).contains(Duration.ofMillis(millis));
    }

    @Test
    void onlyABareNumberTakesTheDefaultUnit() {
        assertThat(DurationParser.parse("10", TimeUnit.MILLISECONDS)).contains(Duration.ofMillis(10));
        assertThat(DurationParser.parse("10s", TimeUnit.MILLISECONDS)).contains(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s", "1m30", "1 000", "1,5h", "1.2.3s", "1M", "1s1m", "1s1s", "-1", "PT-1S", "1e3"})
    void anAmbiguousOrNegativeDurationIsRefused(String text) {
        assertThat(DurationParser.parse(text, TimeUnit.SECONDS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9223372036854775808ms", "18446744073709551617", "PT9223372036854775807S"})
    void aDurationThatWouldOverflowIsRefused(String text) {
        assertThat(DurationParser.parse(text, TimeUnit.SECONDS)).isEmpty();
    }
}
