package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RebuildPacerTest {
    private static final long MILLI = 1_000_000;

    private final RebuildPacer pacer = new RebuildPacer();

    /** Returns how many builds a writer asks for, if the map shows its write after the given time. */
    private int requestsWithin(long millis) {
        RebuildPacer.Wait wait = pacer.begin();
        int requests = 0;
        for (long waited = 0; waited < millis; waited++) {
            requests += wait.takeTurn(waited * MILLI) ? 1 : 0;
        }
        wait.end(millis * MILLI);
        return requests;
    }

    /** Returns when a writer asks for a build, if its own was postponed and the next one takes the given time. */
    private long firstRequestMillis(long buildMillis) {
        RebuildPacer.Wait wait = pacer.begin();
        long waited = 0;
        while (!wait.takeTurn(waited * MILLI)) {
            waited++;
        }
        wait.end((waited + buildMillis) * MILLI);
        return waited;
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 700, 2_500})
    void aSlowMasterGetsAtMostOneExtraBuildPerWrite(long buildMillis) {
        requestsWithin(buildMillis);

        int requests = IntStream.range(0, 100)
                .map(write -> requestsWithin(buildMillis))
                .sum();

        assertThat(requests).isLessThanOrEqualTo(100);
    }

    @Test
    void aMapThatNeverChangesGetsFewerAndFewerRequests() {
        assertThat(requestsWithin(10_000)).isEqualTo(5);
        assertThat(requestsWithin(10_000)).isEqualTo(2);
    }

    @Test
    void aMasterThatHasRecoveredIsAskedPromptlyAgain() {
        requestsWithin(10_000);

        IntStream.range(0, 20).forEach(write -> firstRequestMillis(20));

        assertThat(firstRequestMillis(20)).isEqualTo(80);
    }
}
