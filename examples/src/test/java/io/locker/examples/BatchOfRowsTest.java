package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.LockName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The guide's batch. */
final class BatchOfRowsTest {

    @Test
    void fiveHundredRowsAreLockedDuringTheUpdateAndFreeAfterwards() throws InterruptedException {
        List<Long> ids = LongStream.range(0, 500).boxed().toList();
        List<LockName> locked = new ArrayList<>();
        try (Locker locker = Locker.open("memory:")) {
            BatchOfRows.update(locker, ids, rows -> locked.addAll(locker.names("orders/", "", 1_000)));

            assertThat(locked).hasSameSizeAs(ids);
            assertThat(locker.names("orders/", "", 1)).isEmpty();
        }
    }
}
