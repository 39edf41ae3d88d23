package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Capability;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Examination;
import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that belongs to no replica set. */
@Tag("slow")
final class MongoStandaloneTest {
    @AutoClose
    private static @Nullable TestServer server;

    @BeforeAll
    static void start() {
        server = TestServers.own(MongoLaunchConfig.STANDALONE);
    }

    private static MongoTestStore newStore() {
        return new MongoTestStore(Objects.requireNonNull(server).url());
    }

    @Nested
    final class Contract extends VersionedStoreContract {
        @Override
        protected VersionedStoreSubject createSubject() {
            return newStore();
        }
    }

    @Test
    void waitersPollAndTheDoctorSaysSo() throws Exception {
        try (MongoTestStore place = newStore();
                StoreBackend backend = place.open()) {
            assertThat(backend.capabilities().has(Capability.PUSH)).isFalse();
            MongoTestStore.takeTurns(place.address());
            try (StoreBackend later = place.open()) {
                assertThat(later.capabilities().has(Capability.PUSH)).isFalse();
            }

            assertThat(Examination.of(new MongoBackendProvider(), place.address())
                            .checks(Status.SOUND))
                    .contains(Check.REPLICATION, Check.DURABILITY, Check.RIGHTS);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadFlushesTheJournalBeforeItReturnsAValue(boolean lists) {
        try (MongoTestStore place = newStore();
                VersionedStore store = MongoTestStore.connect(place.address())) {
            store.put(new Put("l0", null, "creates the collection", Set.of()), MongoTestStore.TIMEOUT);
            place.administer(Document.parse("{configureFailPoint: 'pauseJournalFlusherThread', mode: 'alwaysOn'}"));
            try {
                long before = journalSyncs(place);
                place.collection().insertOne(Document.parse("{_id: 'l1', value: 'not journaled', version: '1'}"));

                Stream<Item> read = lists
                        ? store.list("l", "l0", 1, MongoTestStore.TIMEOUT).stream()
                        : store.get("l1", MongoTestStore.TIMEOUT).stream();

                assertThat(read).extracting(Item::value).containsExactly("not journaled");

                assertThat(journalSyncs(place)).isGreaterThan(before);
            } finally {
                place.administer(Document.parse("{configureFailPoint: 'pauseJournalFlusherThread', mode: 'off'}"));
            }
        }
    }

    @Test
    void aClientNoticesThatItsServerHasJoinedAReplicaSet() {
        try (MongoTestStore replicated = MongoTestStore.shared();
                FaultProxy proxy = new FaultProxy(Objects.requireNonNull(server).port());
                VersionedStore store = MongoTestStore.connect(replicated.addressThrough(proxy))) {
            proxy.leadTo(replicated.port());
            store.suspend();
            store.readClock(MongoTestStore.TIMEOUT);

            assertThat(store.get("l1", MongoTestStore.TIMEOUT)).isEmpty();

            assertThat(replicated.collection().find()).as("the read's stand-in").hasSize(1);
        }
    }

    private static long journalSyncs(MongoTestStore place) {
        return place.administer(new Document("serverStatus", 1))
                .getEmbedded(List.of("wiredTiger", "log", "log sync operations"), Number.class)
                .longValue();
    }
}
