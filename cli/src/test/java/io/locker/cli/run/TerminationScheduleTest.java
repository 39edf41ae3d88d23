package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.Durations;
import io.locker.protocol.SessionLifecycle;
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

    /** The longest pause of a session between an attempt to renew that failed and the next. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    @Test
    void theManualSaysWhichLeaseOutlivesWhichOutage() throws IOException {
        List<MatchResult> rows = ROW.matcher(Files.readString(Path.of("../docs/operate/cli.md")))
                .results()
                .toList();

        assertThat(rows).hasSizeGreaterThan(3);
        for (MatchResult row : rows) {
            Duration lease = Durations.parse("--ttl", row.group(1));
            assertThat(outlives(new TerminationSchedule(lease, KILL_AFTER)).toSeconds())
                    .as(row.group())
                    .isEqualTo(Long.parseLong(row.group(2)));
        }
    }

    @Test
    void theDefaultsOutliveAnOutageOfTwentySeconds() {
        RunOptions options = RunParser.parse(List.of("a", "--", "true"));
        TerminationSchedule times =
                new TerminationSchedule(options.claim().lease(), options.care().killAfter());

        assertThat(outlives(times)).isGreaterThan(Duration.ofSeconds(20));
        assertThat(times.danger()).isGreaterThan(options.care().killAfter());
    }

    @Test
    void enoughOfTheLeaseRemainsToKillTheCommand() {
        for (long millis = 100; millis < 1_000_000; millis += millis / 3) {
            TerminationSchedule times = new TerminationSchedule(Duration.ofMillis(millis), KILL_AFTER);
            assertThat(times.margin()).isPositive().isLessThanOrEqualTo(times.danger());
        }
    }

    /**
     * How long the backend may be away at any moment without the command being ended: it may go just before a renewal,
     * which comes every twelfth of a lease, and come back just after a request was sent that nobody will answer.
     */
    private static Duration outlives(TerminationSchedule times) {
        Duration lease = times.lease();
        Duration sure = lease.minusNanos(SessionLifecycle.marginOf(lease))
                .minus(lease.dividedBy(12))
                .minus(times.danger())
                .minus(CliLockerFactory.requestTimeout())
                .minus(LONGEST_PAUSE);
        return TerminationSchedule.greatest(sure, Duration.ZERO);
    }
}
