package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MigratedCodeTest {
    private final MemoryTestStore testStore = new MemoryTestStore();
    private final Locker locker = testStore.client();
    private final MigratedCode moved = new MigratedCode(locker);

    @AfterEach
    void close() {
        testStore.close();
    }

    @Test
    void aTimeoutIsReported() throws Exception {
        try (Hold hold = testStore.client().lock("orders/42").acquire()) {
            assertThat(moved.withinTwoSeconds(late -> {})).isFalse();
            assertThat(hold.isValid()).isTrue();
        }
        assertThat(moved.withinTwoSeconds(inTime -> assertThat(inTime.isValid()).isTrue()))
                .isTrue();
    }

    @Test
    void workAfterALossIsNotReportedAsASuccess() {
        DistributedLock lock = testStore.client().lock("orders/42");

        assertThatThrownBy(() -> moved.withinTwoSeconds(hold -> {
                    lock.breakHolds("the test says so");
                    hold.lost().join();
                }))
                .isInstanceOf(LockLostException.class);
    }

    @Test
    void theWorkIsGivenTheToken() throws Exception {
        String first = moved.underTheLock(Long::toString);
        String second = moved.underTheLock(Long::toString);

        assertThat(Long.parseLong(second)).isGreaterThan(Long.parseLong(first));
    }

    @Test
    void aJobThatWasDoneJustNowIsNotDoneAgain() {
        AtomicInteger done = new AtomicInteger();

        moved.scheduled(done::incrementAndGet);
        new MigratedCode(testStore.client()).scheduled(done::incrementAndGet);

        assertThat(done).hasValue(1);
    }
}
