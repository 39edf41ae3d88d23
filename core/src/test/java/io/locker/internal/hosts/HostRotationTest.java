package io.locker.internal.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.internal.hosts.HostRotation.Round;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The order, the time shares and the error of a rotation, on a clock that overflows during each test. */
final class HostRotationTest {
    private static final long SECOND = 1_000_000_000;

    private long now = Long.MAX_VALUE - SECOND;
    private final HostRotation<String> hosts = new HostRotation<>(List.of("a", "b", "c"), () -> now);

    /** Runs a round of six seconds, and returns each attempt's host and share. Other hosts fail at once. */
    private List<String> attempts(Set<String> frozen, String working) {
        List<String> attempts = new ArrayList<>();
        Round<String, IOException> round = hosts.round(now + 6 * SECOND);
        while (round.next()) {
            attempts.add(round.host() + (round.deadline() - now) / SECOND);
            if (round.host().equals(working)) {
                round.succeeded();
                break;
            }
            now = frozen.contains(round.host()) ? round.deadline() : now;
            round.failed(new IOException(), Failure.UNREACHABLE);
        }
        return attempts;
    }

    private IOException errorAfter(Map<String, Failure> failures) {
        Round<String, IOException> round = hosts.round(now + SECOND);
        while (round.next()) {
            round.failed(new IOException(round.host()), failures.getOrDefault(round.host(), Failure.UNREACHABLE));
        }
        return round.error();
    }

    @Test
    void frozenHostsLeaveTimeForTheHostThatWorksWhichThenComesFirst() {
        assertThat(attempts(Set.of("a", "b"), "c")).containsExactly("a2", "b2", "c2");
        assertThat(attempts(Set.of("a", "b"), "c")).containsExactly("c2");
    }

    @Test
    void aSlowHostGetsTheTimeThatTheOthersDidNotNeed() {
        assertThat(attempts(Set.of("a"), "none")).containsExactly("a2", "b2", "c4", "a4");
    }

    @Test
    void aRoundEndsAtItsDeadline() {
        assertThat(attempts(Set.of("a", "b", "c"), "none")).containsExactly("a2", "b2", "c2");
    }

    @Test
    void oneHostIsTriedEvenIfTheDeadlineHasPassed() {
        Round<String, IOException> round = hosts.round(now - SECOND);

        assertThat(round.next()).isTrue();
        assertThat(round.deadline() - now).isPositive();
        assertThat(round.next()).isFalse();
    }

    @Test
    void aSilentHostGoesLastHoweverOftenItIsReported() {
        hosts.reportSilent("a");
        hosts.reportSilent("a");
        hosts.reportSilent("unknown");

        assertThat(hosts.order()).containsExactly("b", "c", "a");
    }

    @Test
    void theFirstErrorOfTheMostUsefulKindIsReported() {
        assertThat(errorAfter(Map.of())).hasMessage("a");
        assertThat(errorAfter(Map.of("a", Failure.UNSUITABLE))).hasMessage("b");
        assertThat(errorAfter(Map.of("c", Failure.REFUSED))).hasMessage("c");
    }
}
