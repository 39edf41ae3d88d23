package io.locker.tableclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.tableclient.LogParticipant.Phase;
import io.locker.tableclient.LogParticipant.Progress;
import org.junit.jupiter.api.Test;

final class CatchUpReporterTest {
    private static final long SECOND = 1_000_000_000L;

    private final CatchUpReporter catchUp = new CatchUpReporter();

    private static Progress at(long applied) {
        return new Progress(Phase.CATCHING_UP, applied, 1_000_000);
    }

    @Test
    void theRateCountsFromTheStartOfTheCatchUp() {
        assertThat(catchUp.report(at(990_000), 5 * SECOND)).isNull();
        assertThat(catchUp.report(at(991_000), 6 * SECOND)).isNull();

        assertThat(catchUp.report(at(998_000), 9 * SECOND))
                .isEqualTo("Catching up with the log. applied=998000 target=1000000 perSecond=2000");
        assertThat(catchUp.report(at(998_100), 10 * SECOND)).isNull();
    }

    @Test
    void nothingIsReportedOnceTheParticipantServes() {
        assertThat(catchUp.report(at(1), 0)).isNull();
        assertThat(catchUp.report(new Progress(Phase.SERVING, 1_000_000, 0), 9 * SECOND))
                .isNull();

        assertThat(catchUp.report(at(1_000_000), 90 * SECOND)).isNull();
    }
}
