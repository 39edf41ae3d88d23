package io.locker.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig.Topology;
import io.locker.testsupport.server.MongoRouterLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.bson.Document;

/** Two routers, a configuration server, and two shards. The shard with the tests' database has three members. */
final class ShardedCluster implements AutoCloseable {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(3);

    private final Deque<TestCluster> parts = new ArrayDeque<>();
    private final TestCluster shard;
    private final TestCluster routers;

    ShardedCluster() {
        try {
            TestCluster config = startReplicaSet("config", "--configsvr", 1);
            shard = startReplicaSet("first", "--shardsvr", 3);
            TestCluster other = startReplicaSet("second", "--shardsvr", 1);
            routers = new TestCluster(
                    Collections.nCopies(2, new MongoRouterLaunchConfig(seeds("config", config))), port -> true);
            parts.push(routers);
            try (MongoClient client = MongoClients.create(routers.url())) {
                List.of(
                                new Document("addShard", seeds("first", shard)),
                                new Document("addShard", seeds("second", other)),
                                new Document("enableSharding", MongoTestStore.DATABASE).append("primaryShard", "first"))
                        .forEach(client.getDatabase("admin")::runCommand);
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private TestCluster startReplicaSet(String name, String role, int size) {
        MongoLaunchConfig member = new MongoLaunchConfig(Topology.MEMBER, List.of(role, "--replSet=" + name));
        TestCluster members = member.startReplicaSet(size, ELECTION_TIMEOUT);
        parts.push(members);
        return members;
    }

    private static String seeds(String name, TestCluster members) {
        return members.url().replace("mongodb://", name + "/");
    }

    /** Returns the shard with three members. */
    TestCluster shard() {
        return shard;
    }

    TestCluster routers() {
        return routers;
    }

    @Override
    public void close() {
        parts.forEach(TestCluster::close);
    }
}
