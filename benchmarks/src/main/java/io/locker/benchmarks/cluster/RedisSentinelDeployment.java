package io.locker.benchmarks.cluster;

import static io.locker.benchmarks.cluster.TextRequest.redis;

import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Redis primary, one replica, and three Sentinels with a quorum of two. */
public final class RedisSentinelDeployment implements Deployment {
    private final List<TestServer> stores;
    private final List<TestServer> sentinels;

    /** Starts servers with an append-only file, and Sentinels with their default timeouts. */
    public RedisSentinelDeployment() {
        this(RedisFileLaunchConfig::server, List.of());
    }

    private RedisSentinelDeployment(Function<String[], RedisFileLaunchConfig> server, List<String> timeouts) {
        TestServer primary = TestServers.own(server.apply(new String[0]));
        String target = "127.0.0.1 " + primary.port();
        stores = List.of(primary, TestServers.own(server.apply(new String[] {"replicaof " + target})));
        String[] settings = Stream.concat(Stream.of("sentinel monitor locks " + target + " 2"), timeouts.stream())
                .toArray(String[]::new);
        sentinels = Stream.generate(() -> TestServers.own(RedisFileLaunchConfig.sentinel(settings)))
                .limit(3)
                .toList();
    }

    /** Starts servers with Redis's defaults, and Sentinels that replace a dead primary after two seconds. */
    public static RedisSentinelDeployment stock() {
        return new RedisSentinelDeployment(
                RedisFileLaunchConfig::stock,
                List.of("sentinel down-after-milliseconds locks 2000", "sentinel failover-timeout locks 10000"));
    }

    /** Asks for a planned failover, and returns whether a Sentinel has begun it. */
    public boolean failOver() {
        return redis(sentinels.get(0), "SENTINEL FAILOVER locks").startsWith("+OK");
    }

    /** Returns whether a server other than the given one is a primary. */
    public boolean hasReplaced(TestServer formerPrimary) {
        return storesWith("role:master").stream().anyMatch(store -> !store.equals(formerPrimary));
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
