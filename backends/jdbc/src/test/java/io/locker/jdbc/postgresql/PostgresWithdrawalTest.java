package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.internal.DaemonThreads;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class PostgresWithdrawalTest {
    private static final LockName NAME = new LockName("withdrawal/1");

    @AutoClose
    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    /** Otherwise no client would see that the lock is unused, and its record would stay. */
    @Test
    void theLastOfConcurrentWithdrawalsSeesTheOther() throws Exception {
        try (StoreBackend one = testSchema.open();
                StoreBackend other = testSchema.open()) {
            // The first write to a schema locks its epoch, which would order the withdrawals.
            one.post(new LockName("withdrawal/first"), List.of("withdraw a/0"), Set.of());
            testSchema.run(
                    "create function SCHEMA.delay() returns trigger language plpgsql as $$ begin"
                            + " perform pg_sleep(0.3); return new; end $$",
                    "create constraint trigger slow_commit after insert on SCHEMA.locker_inbox initially deferred"
                            + " for each row execute function SCHEMA.delay()");

            CompletableFuture<LockRecord> first = withdraw(one, "a/1");
            CompletableFuture<LockRecord> second = withdraw(other, "b/1");

            assertThat(List.of(Await.get(first), Await.get(second)))
                    .extracting(record -> record.inbox().size())
                    .containsExactlyInAnyOrder(1, 2);
        }
    }

    private static CompletableFuture<LockRecord> withdraw(StoreBackend client, String claim) {
        return CompletableFuture.supplyAsync(
                () -> client.post(NAME, List.of("withdraw " + claim), Set.of()),
                task -> DaemonThreads.start("withdrawal", task));
    }
}
