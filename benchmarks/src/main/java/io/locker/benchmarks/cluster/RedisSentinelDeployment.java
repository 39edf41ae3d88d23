package io.locker.benchmarks.cluster;

import static io.locker.benchmarks.cluster.TextRequest.redis;

import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Redis primary, one replica, and three Sentinels with a quorum of two and their default timeouts. */
public final class RedisSentinelDeployment implements Deployment {
    private final List<TestServer> stores;
    private final List<TestServer> sentinels;

    /** Starts the servers. */
    public RedisSentinelDeployment() {
        TestServer primary = TestServers.own(RedisFileLaunchConfig.server());
        String target = "127.0.0.1 " + primary.port();
        stores = List.of(primary, TestServers.own(RedisFileLaunchConfig.server("replicaof " + target)));
        sentinels = Stream.generate(() ->
                        TestServers.own(RedisFileLaunchConfig.sentinel("sentinel monitor locks " + target + " 2")))
                .limit(3)
                .toList();
    }

    @Override
    public String address() {
        return sentinels.stream()
                .map(sentinel -> "127.0.0.1:" + sentinel.port())
                .collect(Collectors.joining(",", "redis-sentinel://", "/0#locks"));
    }

    @Override
    public List<TestServer> servers() {
        return Stream.concat(sentinels.stream(), stores.stream()).toList();
    }

    @Override
    public TestServer leader() {
        return storesWith("role:master").get(0);
    }

    @Override
    public boolean isHealthy() {
        List<TestServer> primaries = storesWith("role:master");
        return primaries.size() == 1
                && storesWith("master_link_status:up").size() == 1
                && sentinels.stream().allMatch(sentinel -> canFailOver(sentinel, primaries.get(0)));
    }

    private List<TestServer> storesWith(String field) {
        return stores.stream()
                .filter(store -> redis(store, "INFO replication").contains(field))
                .toList();
    }

    private static boolean canFailOver(TestServer sentinel, TestServer primary) {
        String replica = redis(sentinel, "SENTINEL REPLICAS locks");
        return redis(sentinel, "INFO sentinel")
                        .contains("status=ok,address=127.0.0.1:" + primary.port() + ",slaves=1,sentinels=3")
                && replica.contains("flags\r\n$5\r\nslave\r\n")
                && replica.contains("master-link-status\r\n$2\r\nok\r\n");
    }
}
