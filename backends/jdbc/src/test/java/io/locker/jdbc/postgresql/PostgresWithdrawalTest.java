package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Withdrawals and releases that clients post at the same time. */
final class PostgresWithdrawalTest {
    private static final LockName NAME = new LockName("withdrawal/1");

    @AutoClose
    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    /** Otherwise no client would see that the lock is unused, and its record would stay. */
    @ParameterizedTest
    @ValueSource(strings = {"withdraw", "release"})
    void theLaterOfTwoConcurrentWithdrawalsOrReleasesSeesTheEarlier(String verb) throws Exception {
        try (StoreBackend one = testSchema.open();
                StoreBackend other = testSchema.open()) {
            // The first write to a schema locks its epoch, which would order the withdrawals.
            one.post(new LockName("withdrawal/first"), List.of("withdraw a/0"), Set.of());
            delayPosts();

            CompletableFuture<LockRecord> first = start(() -> one.post(NAME, List.of(verb + " a/1"), Set.of()));
            CompletableFuture<LockRecord> second = start(() -> other.post(NAME, List.of(verb + " b/1"), Set.of()));

            assertThat(List.of(Await.get(first), Await.get(second)))
                    .extracting(record -> record.inbox().size())
                    .containsExactlyInAnyOrder(1, 2);
        }
    }

    @Test
    void concurrentReleasesOfSharedHoldsLeaveNoRecord() throws Exception {
        try (Locker one = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                Locker other = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT)) {
            // Each client must know of another hold, or it would release with a swap.
            DistributedLock lock = one.lock(NAME.value()).shared();
            Hold early = lock.acquire();
            Hold first = other.lock(NAME.value()).shared().acquire();
            early.release();
            Hold second = lock.acquire();
            delayPosts();

            CompletableFuture<?> releasing = start(first::release);
            second.release();
            Await.get(releasing);
        }
        assertThat(testSchema.rows()).isEmpty();
    }

    private void delayPosts() {
        testSchema.run(
                "create function SCHEMA.delay() returns trigger language plpgsql as $$ begin"
                        + " perform pg_sleep(0.3); return new; end $$",
                "create constraint trigger slow_commit after insert on SCHEMA.locker_inbox initially deferred"
                        + " for each row execute function SCHEMA.delay()");
    }

    private static <T> CompletableFuture<T> start(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> DaemonThreads.start("departure", task));
    }
}
