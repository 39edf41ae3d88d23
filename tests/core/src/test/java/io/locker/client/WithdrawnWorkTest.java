package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.testkit.Await;
import io.locker.testsupport.RecordedWarnings;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client withdraws its claim with work when no caller waits for it any more. */
final class WithdrawnWorkTest {
    @ParameterizedTest
    @ValueSource(strings = {"memory:withdrawn-work", "memory-log:withdrawn-work"})
    void callersWhoLeaveCauseNoWarning(String address) throws Exception {
        try (RecordedWarnings warnings = RecordedWarnings.containing("name=" + address)) {
            try (Locker other = Locker.open(address);
                    Locker client = Locker.open(address)) {
                DistributedLock lock = other.lock(address);
                MergePoint<String, String> point =
                        client.mergePoint(address, MergeOptions.text(), batch -> batch.settleAll("done"));
                Hold hold = lock.acquire();
                CompletableFuture<String> result = point.submitAsync("first");
                for (int round = 0; round < 20; round++) {
                    Await.until("a claim waits", () -> !lock.inspect().waiters().isEmpty());
                    result.cancel(false);
                    result = point.submitAsync("next");
                }
                hold.close();

                assertThat(Await.get(result)).isEqualTo("done");
            }
            assertThat(warnings.all()).isEmpty();
        }
    }
}
