package io.locker.mongodb;

import io.locker.testsupport.StoreFailoverContract;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** The failover contract on replica sets whose elections are quick enough for its short lease. */
@Tag("slow")
@Isolated
final class MongoFailoverTest extends StoreFailoverContract {
    @Override
    protected TestCluster startCluster(int size) {
        return MongoLaunchConfig.startCluster(size, Duration.ofSeconds(1));
    }
}
