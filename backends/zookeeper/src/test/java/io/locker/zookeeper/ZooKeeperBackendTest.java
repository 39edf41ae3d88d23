package io.locker.zookeeper;

import static io.locker.api.AcquireOptions.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the behaviour that is specific to ZooKeeper. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
final class ZooKeeperBackendTest {
    private static final LockName NAME = new LockName("orders");
    private static final Duration LONG = Duration.ofMinutes(5);

    private final ZooKeeperTestStore place = ZooKeeperTestStore.shared();
    private final StoreBackend store = place.open();

    @AfterEach
    void close() {
        store.close();
        place.close();
    }

    private static SwapResult swap(StoreBackend client, long expected, @Nullable String document) {
        return client.compareAndSet(new Swap(NAME, expected, document, Taken.NOTHING, Set.of()));
    }

    @Test
    void clientsLeaveNoZnodesAfterAHandOver() throws Exception {
        ZooKeeperTestStore.takeTurns(place.address());

        Await.until("nothing is left", () -> place.leftovers().isEmpty());
    }

    @Test
    @Tag("slow")
    void twentyThousandNamesLeaveNothing() throws Exception {
        try (Locker locker = Locker.using(store, LockerOptions.defaults().withLease(Duration.ofMinutes(1)))) {
            for (int i = 0; i < 20_000; i++) {
                locker.lock("name " + i).acquire(within(Await.SOON)).close();
            }
        }

        Await.until("nothing is left", () -> place.leftovers().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCachedVersionDoesNotMatchARecreatedZnode(boolean removes) {
        long old = swap(store, 0, "mine").record().revision();
        try (StoreBackend other = place.open()) {
            swap(other, old, null);
            swap(other, 0, "theirs");
        }

        SwapResult late = swap(store, old, removes ? null : "late");

        assertThat(late.applied()).isFalse();
        assertThat(late.record().document()).isEqualTo("theirs");
    }

    @Test
    void aDeadSessionThatHoldsNothingIsSweptAway() {
        try (StoreBackend other = place.open()) {
            other.sessions().open(new NewSession("dead", Duration.ofMillis(100), "other"), new WakeRecorder());
            store.sessions().open(new NewSession("alive", LONG, "me"), new WakeRecorder());

            Await.until("the sweep", () -> place.leftovers().equals(List.of("alive")));
        }
    }

    /** No znode is ephemeral, so none can vanish later with an earlier ZooKeeper session, as in curator#1121. */
    @Test
    @DetectsKnownFault("A5")
    void sessionsDoNotDependOnTheZooKeeperSession() throws Exception {
        store.sessions().open(new NewSession("short", Duration.ofSeconds(5), "me"), new WakeRecorder());
        WakeRecorder woken = new WakeRecorder();
        store.sessions().open(new NewSession("long", LONG, "me"), woken);
        int gaps = woken.gaps();
        ZooKeeperConnection connection = ((ZooKeeperBackend) store).connection();

        connection.client(connection.deadline()).getTestable().injectSessionExpiration();

        assertThat(store.sessions().beat("short")).isTrue();
        assertThat(place.client()
                        .exists(place.path() + "/sessions/short", false)
                        .getEphemeralOwner())
                .isZero();
        assertThat(store.sessions().beat("long")).isTrue();
        Await.until("the gap is reported", () -> woken.gaps() > gaps);
        store.post(NAME, List.of(), Set.of("long"));
        Await.until("a wake-up in the new session", () -> woken.heard(NAME));
    }

    @Test
    void oneHeartbeatTimeoutReplacesAllSilentConnections() {
        int port = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).port();
        try (FaultProxy proxy = new FaultProxy(port);
                StoreBackend client = ZooKeeperTestStore.open(
                        place.address().replace(":" + port, ":" + proxy.port()) + "?sessionTimeout=40s",
                        Duration.ofHours(1))) {
            WakeRecorder woken = new WakeRecorder();
            client.sessions().open(new NewSession("one", Duration.ofHours(1), "me"), woken);
            IntStream.range(0, 20).parallel().forEach(i -> client.read(NAME));
            proxy.freezeWhatIsThere();

            assertThatThrownBy(() -> client.sessions().beat("one", Duration.ofMillis(500)))
                    .isInstanceOf(BackendUnavailableException.class);

            assertThat(client.sessions().beat("one", ZooKeeperTestStore.TIMEOUT))
                    .isTrue();
            Await.until(
                    "a wake-up",
                    () -> store.post(NAME, List.of(), Set.of("one")).isEmpty() && woken.heard(NAME));
        }
    }

    @Test
    void aPollOfLocksAndLiveSessionsWritesNothing() throws Exception {
        List<LockName> names =
                IntStream.range(0, 300).mapToObj(i -> new LockName("lock " + i)).toList();
        ZooKeeperAddress address = ZooKeeperAddress.of(BackendUri.parse(place.address()), null);
        store.post(names.get(260), List.of("one", "two"), Set.of());
        try (StoreBackend poller = ZooKeeperBackend.open(address, Await.SOON, new VirtualTime(), true)) {
            poller.sessions().open(new NewSession("alive", LONG, "me"), new WakeRecorder());
            int writes = place.client().exists(place.path() + "/clock", false).getVersion();

            assertThat(poller.readAll(names).get(260).inbox())
                    .extracting(InboxEntry::request)
                    .containsExactly("one", "two");
            assertThat(poller.sessions().bury(Set.of("alive"))).isEmpty();

            assertThat(place.client().exists(place.path() + "/clock", false).getVersion())
                    .isEqualTo(writes);
        }
    }

    @Test
    void aForeignZnodeIsNamedAndLeftAlone() throws Exception {
        String path = place.path() + "/locks/orders";
        place.client().create(path, "theirs".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

        assertThatThrownBy(() -> swap(store, 0, "mine")).hasMessageContainingAll("was not created by Locker", path);
        assertThat(place.client().getData(path, false, null)).asString(UTF_8).isEqualTo("theirs");
    }

    @Test
    void aRunningClientCreatesADeletedRootAgain() throws Exception {
        long before = swap(store, 0, "mine").record().revision();
        ZKUtil.deleteRecursive(place.client(), place.path());

        assertThatThrownBy(() -> store.read(NAME)).hasMessageContaining("were deleted");
        assertThat(swap(store, 0, "mine").record().revision()).isGreaterThan(before);
    }

    @Test
    @Tag("slow")
    void anUnansweredHandshakeIsGivenUpWithinTheSessionTimeout() throws Exception {
        try (TestServer server = TestServers.own(ZooKeeperLaunchConfig.PLAIN);
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                FaultProxy proxy = new FaultProxy(silent.getLocalPort())) {
            String address = "zookeeper://127.0.0.1:" + proxy.port() + "?sessionTimeout=30000";
            Future<StoreBackend> opening =
                    CompletableFuture.supplyAsync(() -> ZooKeeperTestStore.open(address, Duration.ofSeconds(29)));
            Socket unanswered = silent.accept();
            proxy.leadTo(server.port());

            try (unanswered;
                    StoreBackend opened = Await.get(opening, LONG)) {
                assertThat(opened.read(NAME).isEmpty()).isTrue();
            }
        }
    }

    @Test
    void aSilentMemberIsSkippedHoweverLongTheSessionTimeout() throws Exception {
        int healthy = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).port();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                FaultProxy one = new FaultProxy(silent.getLocalPort());
                FaultProxy other = new FaultProxy(silent.getLocalPort())) {
            String address = "zookeeper://127.0.0.1:" + one.port() + ",127.0.0.1:" + other.port() + place.path()
                    + "?sessionTimeout=600000";
            Future<StoreBackend> opening =
                    CompletableFuture.supplyAsync(() -> ZooKeeperTestStore.open(address, ZooKeeperTestStore.TIMEOUT));
            Socket unanswered = silent.accept();
            // The client shuffles the members, so the silent one is whichever it tried first.
            (one.connections() == 0 ? one : other).leadTo(healthy);

            try (unanswered;
                    StoreBackend opened = Await.get(opening, LONG)) {
                assertThat(opened.read(NAME).isEmpty()).isTrue();
            }
        }
    }

    @Test
    void anUnreachableServerIsReportedWhenOpening() {
        String nobody = "zookeeper://127.0.0.1:" + TestServers.freePort();

        assertThatThrownBy(() -> ZooKeeperTestStore.open(nobody, Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isTrue());
    }
}
