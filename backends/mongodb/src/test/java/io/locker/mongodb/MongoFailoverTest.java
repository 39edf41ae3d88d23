package io.locker.mongodb;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.testsupport.StoreFailoverContract;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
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

    /** A former primary calls itself a secondary, and votes, before it has rolled back its last writes. */
    @Override
    protected void awaitReplication(TestCluster cluster) {
        try (MongoClient client = MongoClients.create(cluster.url())) {
            client.getDatabase("test")
                    .getCollection("replicated")
                    .withWriteConcern(WriteConcern.W3)
                    .withTimeout(2, TimeUnit.MINUTES)
                    .insertOne(new Document());
        }
    }
}
