package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.ClaimId;
import org.junit.jupiter.api.Test;

/** What a process remembers of releases that leave a lock taken. */
final class LingerDeadlinesTest {
    private final LingerDeadlines lingering = new LingerDeadlines();

    @Test
    void aDistantDeadlineIsKeptWhileExpiredOnesAreDropped() {
        lingering.add(new ClaimId("s", 1), 10_000, 0);
        for (int i = 2; i < 1_000; i++) {
            lingering.add(new ClaimId("s", i), 1, i * 1_000L);
        }

        assertThat(lingering.microsLeft(new ClaimId("s", 1), 1_000_000)).isEqualTo(9_000);
        assertThat(lingering.microsLeft(new ClaimId("s", 2), 0)).isZero();
    }
}
