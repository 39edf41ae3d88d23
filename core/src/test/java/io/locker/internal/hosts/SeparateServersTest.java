package io.locker.internal.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.Checkup;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeparateServersTest {
    /** The responses are those of the hosts a and b in turn. */
    @ParameterizedTest
    @CsvSource({"x y x y, 1", "x x, 0", "x replica, 0", "down y, 0", "x y replica y, 0"})
    void hostsAreReportedOnlyIfTheirServerIdsDifferConsistently(String responses, int findings) {
        Iterator<String> next = List.of(responses.split(" ", -1)).iterator();
        Checkup checkup = new Checkup(Clock.systemUTC());

        new SeparateServers<>(List.of("a", "b"), host -> switch (next.next()) {
                    case "down" -> throw new BackendUnavailableException("The host is down.", null);
                    case "replica" -> Optional.empty();
                    case "x" -> Optional.of("x");
                    default -> Optional.of("y");
                })
                .examine(checkup);

        assertThat(checkup.results())
                .hasSize(findings)
                .allMatch(result -> result.detail().endsWith("hosts=[a, b]"));
    }
}
