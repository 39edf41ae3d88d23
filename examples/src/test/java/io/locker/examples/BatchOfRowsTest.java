package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.LockName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The guide's batch, on a backend that would otherwise accept only 64 names. */
final class BatchOfRowsTest {

    @Test
    void fiveHundredRowsAreLockedDuringTheUpdateAndFreeAfterwards() throws InterruptedException {
        List<Long> ids = LongStream.range(0, 500).boxed().toList();
        List<LockName> locked = new ArrayList<>();
        try (Locker locker = Locker.open("memory-log:?multiLocks=ordered")) {
            BatchOfRows.update(locker, ids, rows -> locked.addAll(locker.names("orders/", "", 1_000)));

            assertThat(locked).hasSameSizeAs(ids);
            assertThat(locker.names("orders/", "", 1)).isEmpty();
        }
    }
}
