package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.support.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Which outage a command outlives, and that it ends in time after a longer one. */
final class TerminationScheduleTest {
    private static final Duration KILL_AFTER = Duration.ofSeconds(10);
    private static final Pattern ROW = Pattern.compile("(?m)^\\|`--ttl ([0-9a-z]+)`[^|]*\\|([0-9]+) s\\|");

    @Test
    void theManualSaysWhichLeaseOutlivesWhichOutage() throws IOException {
        List<MatchResult> rows = ROW.matcher(Files.readString(Path.of("../docs/operate/cli.md")))
                .results()
                .toList();

        assertThat(rows).hasSizeGreaterThan(3);
        for (MatchResult row : rows) {
            Duration lease = Durations.parse("--ttl", row.group(1));
            assertThat(new TerminationSchedule(lease, KILL_AFTER).outlives().toSeconds())
                    .as(row.group())
                    .isEqualTo(Long.parseLong(row.group(2)));
        }
    }

    @Test
    void theDefaultsOutliveAnOutageOfTwentySeconds() {
        RunOptions options = RunParser.parse(List.of("a", "--", "true"));
        TerminationSchedule times =
                new TerminationSchedule(options.claim().lease(), options.care().killAfter());

        assertThat(times.outlives()).isGreaterThan(Duration.ofSeconds(20));
        assertThat(times.danger()).isGreaterThan(options.care().killAfter());
    }

    @Test
    void enoughOfTheLeaseRemainsToKillTheCommand() {
        for (long millis = 100; millis < 1_000_000; millis += millis / 3) {
            TerminationSchedule times = new TerminationSchedule(Duration.ofMillis(millis), KILL_AFTER);
            assertThat(times.margin()).isPositive().isLessThanOrEqualTo(times.danger());
        }
    }
}
