package io.locker.redis;

import io.locker.testsupport.outage.OutageCluster;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The outage contract. The frozen node is the only listed node of a Redis Cluster, and its replica takes over. */
@Tag("slow")
final class RedisClusterOutageTest extends RedisOutageTest {
    @Override
    protected Optional<OutageCluster> startCluster() {
        ReplicatedShard shard = new ReplicatedShard();
        return Optional.of(new OutageCluster(
                "redis://127.0.0.1:" + shard.primary.port(),
                () -> {
                    shard.primary.freeze();
                    shard.promoteReplica();
                },
                shard::close));
    }
}
