package io.locker.testsupport.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class OverloadHistoryTest {
    @Test
    void onlyTheSamplesAfterTheMomentCount() {
        OverloadHistory history = new OverloadHistory(Duration.ofMillis(100));
        history.add(10);
        history.add(20);
        history.add(30);

        assertThat(history.since(15)).isEqualTo(Duration.ofMillis(200));
        assertThat(history.since(30)).isZero();
    }
}
