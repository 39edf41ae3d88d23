package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Capability;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Examination;
import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
}
