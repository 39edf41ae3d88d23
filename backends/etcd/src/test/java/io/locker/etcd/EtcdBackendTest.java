package io.locker.etcd;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.etcd.proto.LeaseRequest;
import io.locker.internal.failure.RetryPolicy;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the behaviour that is specific to etcd. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
final class EtcdBackendTest {
    private static final LockName NAME = new LockName("orders");
    private static final NewSession SESSION = new NewSession("one", Duration.ofMillis(300_001), "me");

    private final EtcdTestStore place = EtcdTestStore.shared();
    private final StoreBackend store = place.open();

    @AfterEach
    void close() {
        store.close();
        place.close();
    }

    private boolean take(List<String> ids, boolean all) {
        return store.compareAndSet(new Swap(NAME, 0, null, new Taken(ids, all), Set.of()))
                .applied();
    }

    @Test
    void clientsLeaveNoKeysAfterAHandOver() throws Exception {
        EtcdTestStore.takeTurns(place.address());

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
    @ValueSource(ints = {3, 25, 26, 700})
    void aSwapRemovesInboxEntriesOnlyIfTheirIdsMatch(int size) {
        List<String> ids = store.post(NAME, Collections.nCopies(size, "claim"), Set.of()).inbox().stream()
                .map(InboxEntry::id)
                .toList();
        assertThat(store.names("", "", 10)).containsExactly(NAME);

        assertThat(take(ids.subList(1, size), true)).isFalse();
        assertThat(take(ids.subList(0, size - 1), true)).isFalse();
        assertThat(take(ids.subList(size - 1, size), false)).isTrue();
        assertThat(take(ids, false)).isFalse();
        assertThat(take(ids.subList(0, size - 1), true)).isTrue();
        assertThat(place.leftovers()).isEmpty();
    }

    @Test
    void aLeaseIsRoundedUpAndItsRevocationEndsTheSession() {
        store.sessions().open(SESSION, new WakeRecorder());
        store.post(NAME, List.of(), Set.of(SESSION.id()));
        LeaseRequest lease =
                EtcdRequests.lease(place.entries("/sessions/").get(0).getLease());
        assertThat(place.call(EtcdMethods.RENEW, lease).getSeconds()).isEqualTo(301);

        place.call(EtcdMethods.REVOKE, lease);

        assertThat(store.sessions().beat(SESSION.id())).isFalse();
    }

    @Test
    void aSessionWhoseKeyWasDeletedIsDeadThoughItsLeaseLives() {
        store.sessions().open(SESSION, new WakeRecorder());

        place.call(EtcdMethods.TXN, EtcdRequests.txn(List.of(EtcdRequests.delete(place.path() + "/sessions/one"))));

        assertThat(store.sessions().beat(SESSION.id())).isFalse();
    }

    @Test
    void theClientLeavesASilentMemberAndSurvivesACompaction() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN);
                EtcdTestStore own = new EtcdTestStore(server.url());
                FaultProxy first = new FaultProxy(server.port());
                StoreBackend writer = own.open();
                StoreBackend waiter = EtcdTestStore.open(
                        own.address().replace("://", "://127.0.0.1:" + first.port() + ","), Await.SOON)) {
            WakeRecorder woken = new WakeRecorder();
            waiter.sessions().open(SESSION, woken);
            first.freeze();
            LockName missed = new LockName("missed");
            writer.post(missed, List.of(), Set.of(SESSION.id()));
            long revision = writer.compareAndSet(new Swap(missed, 0, "", Taken.NOTHING, Set.of()))
                    .record()
                    .revision();
            own.administer("KV/Compact", revision);

            // On a slow machine, the client may have left the first member before it froze.
            Await.until(
                    "the gap is reported",
                    () -> waiter.sessions().beat(SESSION.id()) && (woken.gaps() > 0 || woken.heard(missed)));

            Await.until(
                    "a wake-up",
                    () -> writer.post(NAME, List.of(), Set.of(SESSION.id())).isEmpty() && woken.heard(NAME));
        }
    }

    @Test
    void oneHeartbeatTimeoutReplacesAllSilentConnections() {
        int port = TestServers.shared(EtcdLaunchConfig.PLAIN).port();
        try (FaultProxy proxy = new FaultProxy(port);
                StoreBackend client = EtcdTestStore.open(
                        place.address().replace(":" + port, ":" + proxy.port()), Duration.ofHours(1))) {
            WakeRecorder woken = new WakeRecorder();
            client.sessions().open(new NewSession("one", Duration.ofHours(1), "me"), woken);
            IntStream.range(0, 20).parallel().forEach(i -> client.read(NAME));
            proxy.freezeWhatIsThere();

            assertThatThrownBy(() -> client.sessions().beat("one", Duration.ofMillis(500)))
                    .isInstanceOf(BackendUnavailableException.class);

            assertThat(client.sessions().beat("one", EtcdTestStore.TIMEOUT)).isTrue();
            Await.until(
                    "a wake-up",
                    () -> store.post(NAME, List.of(), Set.of("one")).isEmpty() && woken.heard(NAME));
        }
    }

    /** Revokes the lease as a deposed leader does in etcd#15247. */
    @Test
    void aSessionSurvivesTheRevocationOfItsLeaseFromAnEarlierTerm() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.cluster(1).get(0));
                EtcdTestStore own = new EtcdTestStore(server.url());
                StoreBackend holder = own.open()) {
            holder.sessions().open(SESSION, new WakeRecorder());
            long lease = own.entries("/sessions/").get(0).getLease();
            server.kill();
            server.restart();
            assertThat(holder.sessions().beat(SESSION.id())).isTrue();

            long revision = own.call(EtcdMethods.REVOKE, EtcdRequests.lease(lease))
                    .getHeader()
                    .getRevision();

            assertThat(holder.sessions().bury(Set.of(SESSION.id()))).isEmpty();
            assertThat(holder.sessions().beat(SESSION.id())).isTrue();
            assertThat(own.entries("/sessions/").get(0).getModRevision())
                    .as("the key moves once")
                    .isEqualTo(revision);
        }
    }

    @Test
    void skippingOldInboxKeysMissesNoRequest() {
        EtcdAddress address = EtcdAddress.of(BackendUri.parse(place.address()));
        try (StoreBackend busy = EtcdBackend.open(address, Await.SOON, new VirtualTime())) {
            LockRecord record = rewrite(busy, LockRecord.ABSENT, Taken.NOTHING).record();
            String old =
                    busy.post(NAME, List.of("old"), Set.of()).inbox().get(0).id();
            assertThat(old).startsWith(EtcdInboxBounds.ORDERED);
            for (long end = record.revision() + EtcdInboxBounds.WINDOW + 10; record.revision() < end; ) {
                record = rewrite(busy, record, Taken.NOTHING).record();
            }
            assertThat(busy.read(NAME).inbox()).extracting(InboxEntry::id).containsExactly(old);
            record = rewrite(busy, record, new Taken(List.of(old), true)).record();

            store.post(NAME, List.of("stale revision"), Set.of());
            store.post(NAME, List.of("fresh revision"), Set.of());

            List<InboxEntry> inbox = busy.read(NAME).inbox();
            assertThat(inbox).extracting(InboxEntry::request).containsExactly("stale revision", "fresh revision");
            for (InboxEntry only : inbox) {
                assertThat(rewrite(busy, record, new Taken(List.of(only.id()), true))
                                .applied())
                        .isFalse();
            }
            String skipped = new EtcdLockKeys(place.path() + "/locks/orders").request(old);
            place.call(EtcdMethods.TXN, EtcdRequests.txn(List.of(EtcdRequests.put(skipped, new byte[1]))));
            assertThat(busy.read(NAME).inbox())
                    .as("the range of taken requests is not read")
                    .isEqualTo(inbox);
            assertThat(busy.readAll(List.of(NAME, new LockName("free"), NAME)))
                    .extracting(LockRecord::inbox)
                    .containsExactly(inbox, List.of(), inbox);
        }
    }

    private static SwapResult rewrite(StoreBackend client, LockRecord record, Taken taken) {
        return client.compareAndSet(new Swap(NAME, record.revision(), "document", taken, Set.of()));
    }

    @Test
    void readsMoreLocksThanFitIntoOneTransaction() {
        List<LockName> names =
                IntStream.range(0, 300).mapToObj(i -> new LockName("lock " + i)).toList();
        store.post(names.get(260), List.of("claim"), Set.of());

        List<LockRecord> records = store.readAll(names);

        assertThat(IntStream.range(0, 300).filter(i -> !records.get(i).isEmpty()))
                .containsExactly(260);
    }

    @Test
    void aFullDatabaseIsReportedWithItsRemedy() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--quota-backend-bytes=100000"));
                StoreBackend full = EtcdTestStore.open(server.url(), Await.SOON)) {
            assertThatThrownBy(() -> full.post(NAME, List.of("x".repeat(200_000)), Set.of()))
                    .hasMessageContaining("compact and defragment")
                    .isInstanceOfSatisfying(
                            LockException.class,
                            e -> assertThat(RetryPolicy.mayPass(e)).isFalse());
        }
    }

    @Test
    void aMemberThatIsDownIsSkipped() throws Exception {
        String down = "127.0.0.1:" + TestServers.freePort();

        EtcdTestStore.takeTurns(place.address().replace("://", "://" + down + ","));

        assertThatThrownBy(() -> EtcdTestStore.open("etcd://" + down, Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isTrue());
    }
}
