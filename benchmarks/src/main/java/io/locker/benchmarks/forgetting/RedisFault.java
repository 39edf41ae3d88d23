package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.cluster.Deployment;
import io.locker.benchmarks.cluster.RedisSentinelDeployment;
import io.locker.benchmarks.cluster.StockRedisDeployment;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A way in which Redis can forget grants. */
enum RedisFault implements Fault {
    /** {@code SENTINEL FAILOVER}. */
    PLANNED_FAILOVER,
    /** The primary is killed, and starts again when the Sentinels have replaced it. */
    PRIMARY_KILLED,
    /** A single server is killed, and starts again a second later. */
    RESTART;

    @Override
    public List<Library> libraries() {
        return Stream.concat(
                        Library.lockerWithAndWithoutPause(Competitor.LOCKER_REDIS, "prefix").stream(),
                        Stream.of(new Library("Redisson `RLock`", Competitor.REDISSON_RLOCK, "")))
                .toList();
    }

    @Override
    public Duration step() {
        return Duration.ofMillis(100);
    }

    @Override
    public Deployment deploy() {
        return this == RESTART ? new StockRedisDeployment() : RedisSentinelDeployment.stock();
    }

    @Override
    public void inject(Deployment servers, Runnable duringLag) {
        TestServer primary = servers.leader();
        if (servers instanceof RedisSentinelDeployment sentinels) {
            if (this == PLANNED_FAILOVER) {
                Fault.await("a Sentinel begins the failover", sentinels::failOver);
            } else {
                primary.kill();
            }
            Fault.await("the replica is promoted", () -> sentinels.hasReplaced(primary));
        } else {
            primary.kill();
        }
        if (this != PLANNED_FAILOVER) {
            Await.letPass(Duration.ofSeconds(1));
            primary.restart();
        }
    }
}
