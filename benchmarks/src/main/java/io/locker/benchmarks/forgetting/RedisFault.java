package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.cluster.Deployment;
import io.locker.benchmarks.cluster.RedisSentinelDeployment;
import io.locker.benchmarks.cluster.StockRedisDeployment;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/** A way in which Redis can forget grants. */
enum RedisFault {
    /** {@code SENTINEL FAILOVER}. */
    PLANNED_FAILOVER,
    /** The primary is killed, and starts again when the Sentinels have replaced it. */
    PRIMARY_KILLED,
    /** A single server is killed, and starts again a second later. */
    RESTART;

    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Deployment deploy() {
        return this == RESTART ? new StockRedisDeployment() : RedisSentinelDeployment.stock();
    }

    /** Returns when a new process or a promoted replica is the primary. */
    void inject(Deployment servers) {
        TestServer primary = servers.leader();
        if (servers instanceof RedisSentinelDeployment sentinels) {
            if (this == PLANNED_FAILOVER) {
                await("a Sentinel begins the failover", sentinels::failOver);
            } else {
                primary.kill();
            }
            await("the replica is promoted", () -> sentinels.hasReplaced(primary));
        } else {
            primary.kill();
        }
        if (this != PLANNED_FAILOVER) {
            Await.letPass(Duration.ofSeconds(1));
            primary.restart();
        }
    }

    /** Waits for a condition whose check is too costly to repeat at once. */
    static void await(String what, BooleanSupplier condition) {
        Await.until(Duration.ofMinutes(2), what, () -> {
            Await.letPass(Duration.ofMillis(200));
            return condition.getAsBoolean();
        });
    }
}
