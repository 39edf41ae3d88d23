package io.locker.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class WaiterHistoryTest {
    private static final long STEP = WaiterHistory.STEP.toNanos();

    private final WaiterHistory history = new WaiterHistory(0);

    @Test
    void eachIntervalRecordsItsPeakOrIsEmptyIfUnobserved() {
        history.add(STEP, 7);
        history.add(STEP + 1, 2);
        history.add(3 * STEP, 0);

        assertThat(history.until(3 * STEP)).containsExactly(OptionalInt.of(7), OptionalInt.empty(), OptionalInt.of(0));
    }

    @Test
    void oldStepsAreForgotten() {
        for (int step = 0; step < 1_000; step++) {
            history.add(step * STEP, step);
        }

        assertThat(history.until(999 * STEP)).hasSize(WaiterHistory.CAPACITY).endsWith(OptionalInt.of(999));
        assertThat(history.until(5_000 * STEP)).isEmpty();
    }
}
