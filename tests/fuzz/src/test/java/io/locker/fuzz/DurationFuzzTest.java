package io.locker.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.spi.DurationParser;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Durations, which also arrive in HTTP requests. */
@Tag("ci")
class DurationFuzzTest {
    static Stream<byte[]> durations() {
        return Stream.of("10", "1m30s", "1.5h", "500 ms", "PT10S", "9223372036854775807d")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("durations")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        DurationParser.parse(new String(bytes, StandardCharsets.UTF_8), TimeUnit.SECONDS)
                .map(Duration::toMillis)
                .ifPresent(millis -> RefusalChecks.checkSame(
                        Optional.of(Duration.ofMillis(millis)), DurationParser.parse(millis + "ms", TimeUnit.SECONDS)));
    }
}
