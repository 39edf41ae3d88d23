package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a multi-lock asks for all its names at once. */
final class OpeningTriesTest {
    private final OpeningTries tries = new OpeningTries();

    @Test
    void onlyASmallMultiLockOnABackendThatBatchesBeginsWithTries() {
        assertThat(tries.areWorthwhile(8, 512)).isTrue();
        assertThat(tries.areWorthwhile(9, 512)).isFalse();
        assertThat(tries.areWorthwhile(2, 8)).isFalse();
    }

    @Test
    void aBusyFirstNamePausesTheTriesForSomeMultiLocks() {
        tries.onFirstNameBusy();

        assertThat(IntStream.range(0, 64)).noneMatch(_ -> tries.areWorthwhile(2, 512));
        assertThat(tries.areWorthwhile(2, 512)).isTrue();
    }
}
