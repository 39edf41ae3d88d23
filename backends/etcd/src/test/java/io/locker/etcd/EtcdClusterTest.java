package io.locker.etcd;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import io.locker.testsupport.server.TestCluster;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contracts on three servers. */
@Tag("slow")
final class EtcdClusterTest {
    private static @Nullable TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = EtcdTestStore.startCluster(3);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static EtcdTestStore newStore() {
        return new EtcdTestStore(Objects.requireNonNull(cluster).url());
    }

    @Nested
    final class Store extends StoreContract {
        @Override
        protected StoreSubject newSubject() {
            return newStore();
        }
    }

    @Nested
    @RunsReducedContract
    @ContractVariant
    final class Locks extends LockContract {
        @Override
        protected LockSubject newSubject() {
            return newStore().lockSubject();
        }
    }
}
