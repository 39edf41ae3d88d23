package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests reads that are sent right after a write, without waiting for its response. */
final class ZooKeeperPipeliningTest {
    private static final LockName NAME = new LockName("orders");

    private final ZooKeeperTestStore place = ZooKeeperTestStore.shared();
    private final AtomicInteger roundTrips = new AtomicInteger();
    private final StoreBackend store = ZooKeeperBackend.open(
            ZooKeeperAddress.of(BackendUri.parse(place.address()), null), Await.SOON, new ReplyCountingTime(), true);

    @AfterEach
    void close() {
        store.close();
        place.close();
    }

    @Test
    void aPostAndAReadTakeOneRoundTripEach() {
        roundTrips.set(0);

        assertThat(store.read(NAME).isEmpty()).isTrue();
        LockRecord posted = store.post(NAME, List.of("one", "two"), Set.of("holder"));
        assertThat(store.read(NAME).inbox()).isEqualTo(posted.inbox());

        assertThat(posted.inbox()).extracting(InboxEntry::request).containsExactly("one", "two");
        assertThat(roundTrips).hasValue(3);
    }

    @Test
    void eachPostOfARolledBackBatchSeesItsOwnRequest() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Future<LockRecord>> posts = new ArrayList<>();
            for (int i = 0; i < 64; i++) {
                // Two posts try to create each znode.
                LockName name = new LockName("lock " + i / 2);
                List<String> requests = List.of("claim " + i);
                posts.add(threads.submit(() -> store.post(name, requests, Set.of())));
            }

            for (int i = 0; i < posts.size(); i++) {
                assertThat(Await.get(posts.get(i)).inbox())
                        .extracting(InboxEntry::request)
                        .containsOnlyOnce("claim " + i);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void anUnreadableLockIsNotTreatedAsAbsent() throws Exception {
        store.post(NAME, List.of("claim"), Set.of());
        List<ACL> writeOnly = new ArrayList<>(List.of(new ACL(ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE)));
        place.client().setACL(place.path() + "/locks/orders", writeOnly, ZnodeLayout.ANY_VERSION);

        assertThatThrownBy(() -> store.read(NAME)).hasMessageContaining("denies access");
    }

    private final class ReplyCountingTime implements TimeSource {
        @Override
        public long nanos() {
            return TimeSource.system().nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return TimeSource.system().at(atNanos, task);
        }

        @Override
        public boolean await(long atNanos, CompletableFuture<?> done) {
            boolean inTime = TimeSource.system().await(atNanos, done);
            if (inTime
                    && done.join() instanceof ZooKeeperConnection.Reply reply
                    && !ZooKeeperErrors.isUnanswered(reply.code())) {
                roundTrips.incrementAndGet();
            }
            return inTime;
        }
    }
}
