package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.guards.StaleTokenException;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedOrdersTest {
    /** With a time to wait, the client asks again if so short a lease ends before the grant. */
    private static final AcquireOptions SHORT_LEASE = AcquireOptions.within(Await.EVENTUALLY)
            .lease(Duration.ofMillis(100))
            .withoutRenewal();

    private final MemoryTestStore testStore = new MemoryTestStore();
    private GuardedOrders orders;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        orders = GuardedOrders.open(directory.resolve("orders.db"));
        orders.add("42");
    }

    @AfterEach
    void close() throws Exception {
        orders.close();
        testStore.close();
    }

    private Hold lapsed(DistributedLock lock) throws Exception {
        Hold hold = lock.acquire(SHORT_LEASE);
        Await.get(hold.lost());
        return hold;
    }

    @Test
    void theHolderChangesTheOrder() throws Exception {
        try (Hold hold = testStore.client().lock("orders/42").acquire()) {
            orders.ship("42", hold);
        }
        assertThat(orders.state("42")).isEqualTo("shipped");
    }

    @Test
    void anEarlierHolderIsRefusedAfterALaterOne() throws Exception {
        orders.add("43");
        Hold early = lapsed(testStore.client().lock("orders/42"));
        try (Hold late = testStore.client().lock("orders/42").acquire()) {
            orders.ship("42", late);
            assertThatThrownBy(() -> orders.ship("42", early))
                    .isInstanceOfSatisfying(
                            StaleTokenException.class, e -> assertThat(e.seen()).isEqualTo(late.token()));
        }
        assertThat(orders.state("42")).isEqualTo("shipped");
        assertThat(orders.state("43")).isEqualTo("new");
    }

    @Test
    void nothingThatIsInUseIsCleanedUp() throws Exception {
        try (Hold hold = testStore.client().lock("orders/42").acquire()) {
            orders.ship("42", hold);
            assertThat(orders.cleanUp()).isZero();
        }
    }

    @Test
    void withoutALaterHolderALateChangeDoesNoHarm() throws Exception {
        Hold early = lapsed(testStore.client().lock("orders/42"));
        orders.ship("42", early);
        assertThat(orders.state("42")).isEqualTo("shipped");
    }
}
