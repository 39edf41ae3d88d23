package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.HandOverCost;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts requests. The clients' clock is frozen, so they send no heartbeat and never poll. */
@Tag("ci")
final class EtcdCostTest {
    private static final LockName NAME = new LockName("orders");
    private static final Duration LONG = Duration.ofMinutes(5);

    private final EtcdTestStore place = EtcdTestStore.shared();

    @AfterEach
    void close() {
        place.close();
    }

    private static long requests(TestServer server) throws IOException {
        try (InputStream metrics = URI.create("http://127.0.0.1:" + server.port() + "/metrics")
                .toURL()
                .openStream()) {
            return new String(metrics.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("grpc_server_started_total") && line.contains("etcdserverpb.KV"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    @Test
    void anAcquireAndReleaseOfANewNameTakeTwoRequests() throws Exception {
        LockerOptions options = LockerOptions.defaults().withLease(LONG).withTime(new VirtualTime());
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN);
                Locker locker = Locker.using(EtcdTestStore.open(server.url(), Await.SOON), options)) {
            locker.lock("opens the session").acquire().release();
            long before = requests(server);

            for (int i = 0; i < 10; i++) {
                locker.lock("order/" + i).acquire().release();
            }

            assertThat(requests(server) - before).isEqualTo(20);
        }
    }

    @Test
    void aHandOverTakesOneRequest() throws Exception {
        assertThat(HandOverCost.requests(place::open)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "8, 8, true", "3, 2, false", "1, 0, false", "9, 9, false"})
    void aWakeUpCarriesTheDocumentAndNeverHidesARequest(int posted, int taken, boolean hasInbox) {
        try (StoreBackend store = place.open()) {
            WakeRecorder woken = new WakeRecorder();
            store.sessions().open(new NewSession("waiter", LONG, "me"), woken);
            List<String> ids = store.post(NAME, Collections.nCopies(posted, "claim"), Set.of()).inbox().stream()
                    .map(InboxEntry::id)
                    .limit(taken)
                    .toList();

            long revision = store.compareAndSet(new Swap(NAME, 0, "granted", Taken.of(ids), Set.of("waiter", "dead")))
                    .record()
                    .revision();

            Await.until("the wake-up", () -> woken.heard(NAME));
            assertThat(woken.carried()).singleElement().satisfies(carried -> {
                assertThat(carried.record()).isEqualTo(new LockRecord(revision, 0, "granted", List.of(), 0));
                assertThat(carried.hasInbox()).isEqualTo(hasInbox);
            });
            assertThat(place.entries("/sessions/").get(0).getValue().toStringUtf8())
                    .as("older clients read the name up to one of these characters")
                    .matches("orders[\1\2]granted");
        }
    }
}
