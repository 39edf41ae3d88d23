package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.HandOverCost;
import io.locker.testkit.WakeRecorder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts requests and writes. The clients' clock stands still, so they send no heartbeat and never poll. */
@Tag("ci")
final class ZooKeeperCostTest {
    private static final LockName NAME = new LockName("orders");
    private static final Duration LONG = Duration.ofMinutes(5);

    private final ZooKeeperTestStore place = ZooKeeperTestStore.shared();

    @AfterEach
    void close() {
        place.close();
    }

    private StoreBackend open() {
        return ZooKeeperBackend.open(
                ZooKeeperAddress.of(BackendUri.parse(place.address()), null), Await.SOON, new VirtualTime(), true);
    }

    /** Every transaction writes the clock once. */
    private int writes() throws Exception {
        return place.client().exists(place.path() + "/clock", false).getVersion();
    }

    @Test
    void anAcquireAndReleaseOfANewNameTakeTwoWrites() throws Exception {
        try (Locker locker =
                Locker.using(open(), LockerOptions.defaults().withLease(LONG).withTime(new VirtualTime()))) {
            locker.lock("opens the session").acquire().release();
            int before = writes();

            for (int i = 0; i < 10; i++) {
                locker.lock("order/" + i).acquire().release();
            }

            assertThat(writes() - before).isEqualTo(20);
        }
    }

    /** A fetch of the names begins with a write, which brings the server up to date. */
    @Test
    void aListingFetchesTheNamesOnceHoweverManyPagesItHas() throws Exception {
        try (StoreBackend store = open()) {
            List<LockName> names =
                    Stream.of("a", "b", "c", "d", "e").map(LockName::new).toList();
            names.forEach(name -> store.compareAndSet(new Swap(name, 0, "held", Taken.NOTHING, Set.of())));
            int before = writes();

            assertThat(store.names("", "", 2)).isEqualTo(names.subList(0, 2));
            assertThat(store.names("", "b", 2)).isEqualTo(names.subList(2, 4));
            assertThat(store.names("", "d", 2)).isEqualTo(names.subList(4, 5));

            assertThat(writes() - before).isEqualTo(1);
        }
    }

    @Test
    void aHandOverTakesOneCallOfTheStore() throws Exception {
        assertThat(HandOverCost.requests(this::open)).isEqualTo(1);
    }

    @Test
    void aWaiterLearnsItsGrantAndPassesItOnWithOneWriteEach() throws Exception {
        try (StoreBackend holder = open();
                StoreBackend waiter = open()) {
            WakeRecorder woken = new WakeRecorder();
            waiter.sessions().open(new NewSession("waiter", LONG, "me"), woken);
            holder.post(NAME, List.of("unknown to the waiter"), Set.of());
            int before = writes();

            holder.compareAndSet(new Swap(NAME, 0, "granted", Taken.NOTHING, Set.of("waiter")));
            Await.until("the wake-up", () -> woken.heard(NAME));
            assertThat(woken.carried()).hasSize(1);
            LockRecord carried = woken.carried().get(0).record();
            assertThat(carried.inbox()).extracting(InboxEntry::request).containsExactly("unknown to the waiter");
            Taken taken = Taken.of(List.of(carried.inbox().get(0).id()));

            assertThat(waiter.compareAndSet(new Swap(NAME, carried.revision(), "next", taken, Set.of()))
                            .applied())
                    .isTrue();
            assertThat(writes() - before).isEqualTo(2);
        }
    }

    @Test
    void theWakeUpOfAPostFetchesNoRecord() {
        try (StoreBackend store = open()) {
            WakeRecorder woken = new WakeRecorder();
            store.sessions().open(new NewSession("holder", LONG, "me"), woken);
            store.compareAndSet(new Swap(NAME, 0, "held", Taken.NOTHING, Set.of()));

            store.post(NAME, List.of("claim"), Set.of("holder"));

            Await.until("the wake-up", () -> woken.heard(NAME));
            assertThat(woken.carried()).isEmpty();
        }
    }

    @Test
    void aWakeUpCreatesTheZnodeThatOlderClientsWatch() throws Exception {
        String session = place.path() + "/wake/old";
        CompletableFuture<String> created = new CompletableFuture<>();
        try (StoreBackend store = open()) {
            place.client()
                    .addWatch(
                            session,
                            event -> {
                                if (event.getType() == EventType.NodeCreated
                                        && !event.getPath().equals(session)) {
                                    created.complete(event.getPath());
                                }
                            },
                            AddWatchMode.PERSISTENT_RECURSIVE);

            store.compareAndSet(new Swap(NAME, 0, "granted", Taken.NOTHING, Set.of("old")));

            assertThat(Await.get(created)).isEqualTo(session + "/orders");
        }
    }
}
