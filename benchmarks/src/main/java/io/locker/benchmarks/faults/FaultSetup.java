package io.locker.benchmarks.faults;

import io.locker.LockerOptions;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.cluster.Deployment;
import io.locker.benchmarks.cluster.KafkaDeployment;
import io.locker.benchmarks.cluster.LockerDeployment;
import io.locker.benchmarks.cluster.MongoDeployment;
import io.locker.benchmarks.cluster.PostgresDeployment;
import io.locker.benchmarks.cluster.QuorumDeployment;
import io.locker.benchmarks.cluster.RabbitDeployment;
import io.locker.benchmarks.cluster.RedisClusterDeployment;
import io.locker.benchmarks.cluster.RedisSentinelDeployment;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.workload.ChildClient;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A {@link Competitor} with the servers on which it goes through the faults. */
enum FaultSetup {
    REDIS_SENTINEL(Competitor.LOCKER_REDIS),
    REDIS_CLUSTER(Competitor.LOCKER_REDIS),
    POSTGRESQL_STANDBY(Competitor.LOCKER_POSTGRESQL),
    POSTGRESQL_SYNC_STANDBY(Competitor.LOCKER_POSTGRESQL),
    ETCD_CLUSTER(Competitor.LOCKER_ETCD),
    ZOOKEEPER_CLUSTER(Competitor.LOCKER_ZOOKEEPER),
    LOCKER_CLUSTER(Competitor.LOCKER_SERVER),
    MONGODB_CLUSTER(Competitor.LOCKER_MONGODB),
    KAFKA_CLUSTER(Competitor.LOCKER_KAFKA),
    RABBITMQ_CLUSTER(Competitor.LOCKER_RABBITMQ),
    FILE(Competitor.LOCKER_FILE),
    POSTGRESQL(Competitor.LOCKER_POSTGRESQL),
    MARIADB(Competitor.LOCKER_MYSQL),
    REDIS(Competitor.LOCKER_REDIS),
    ETCD(Competitor.LOCKER_ETCD),
    ZOOKEEPER(Competitor.LOCKER_ZOOKEEPER),
    KAFKA(Competitor.LOCKER_KAFKA),
    RABBITMQ(Competitor.LOCKER_RABBITMQ),
    LOCKER(Competitor.LOCKER_SERVER),
    H2(Competitor.LOCKER_H2),
    MONGODB(Competitor.LOCKER_MONGODB),
    DYNAMODB(Competitor.LOCKER_DYNAMODB),
    KUBERNETES(Competitor.LOCKER_KUBERNETES),
    REDISSON(Competitor.REDISSON_RLOCK),
    CURATOR(Competitor.CURATOR);

    private final Competitor competitor;

    FaultSetup(Competitor competitor) {
        this.competitor = competitor;
    }

    String title() {
        return switch (this) {
            case REDIS_SENTINEL -> "`redis:`, Sentinel";
            case REDIS_CLUSTER -> "`redis:`, Cluster";
            case POSTGRESQL_STANDBY -> "`postgresql:`, asynchronous standby";
            case POSTGRESQL_SYNC_STANDBY -> "`postgresql:`, synchronous standby";
            case MARIADB -> "`mysql:` on MariaDB";
            case REDISSON -> "Redisson";
            default -> competitor.label() + (isReplicated() ? ", three nodes" : "");
        };
    }

    boolean isReplicated() {
        return deployment().isPresent();
    }

    /** Returns whether the set-up has a {@link Deployment#network}. */
    boolean canBePartitioned() {
        return switch (this) {
            case ETCD_CLUSTER, ZOOKEEPER_CLUSTER, LOCKER_CLUSTER, MONGODB_CLUSTER, KAFKA_CLUSTER -> true;
            default -> false;
        };
    }

    /** Returns what starts the servers of a replicated set-up. */
    Optional<Supplier<Deployment>> deployment() {
        return switch (this) {
            case REDIS_SENTINEL -> Optional.of(RedisSentinelDeployment::new);
            case REDIS_CLUSTER -> Optional.of(RedisClusterDeployment::new);
            case POSTGRESQL_STANDBY -> Optional.of(PostgresDeployment::asynchronous);
            case POSTGRESQL_SYNC_STANDBY -> Optional.of(PostgresDeployment::synchronous);
            case ETCD_CLUSTER -> Optional.of(QuorumDeployment::etcd);
            case ZOOKEEPER_CLUSTER -> Optional.of(QuorumDeployment::zooKeeper);
            case LOCKER_CLUSTER -> Optional.of(LockerDeployment::start);
            case RABBITMQ_CLUSTER -> Optional.of(RabbitDeployment::new);
            case MONGODB_CLUSTER -> Optional.of(MongoDeployment::new);
            case KAFKA_CLUSTER -> Optional.of(KafkaDeployment::new);
            default -> Optional.empty();
        };
    }

    /** Returns a single server that keeps its data when its process is killed; empty if the set-up uses none. */
    Optional<ServerLaunchConfig> server() {
        return switch (this) {
            case POSTGRESQL -> Optional.of(PostgresLaunchConfig.PLAIN);
            case MARIADB -> Optional.of(new MariaDbLaunchConfig("--innodb-flush-log-at-trx-commit=1"));
            case REDIS, REDISSON -> Optional.of(RedisLaunchConfig.PLAIN.with("--appendonly", "yes"));
            case ETCD -> Optional.of(new EtcdLaunchConfig(List.of(TestServers.freePort()), 0, List.of()));
            case ZOOKEEPER, CURATOR -> Optional.of(ZooKeeperLaunchConfig.PLAIN);
            case KAFKA -> Optional.of(KafkaLaunchConfig.PLAIN);
            case RABBITMQ -> Optional.of(RabbitLaunchConfig.PLAIN);
            case LOCKER -> Optional.of(new LockerNodeLaunchConfig());
            case H2 -> Optional.of(new H2LaunchConfig());
            case MONGODB -> Optional.of(MongoLaunchConfig.PLAIN);
            case DYNAMODB -> Optional.of(DynaliteLaunchConfig.PLAIN);
            case KUBERNETES -> Optional.of(KubernetesLaunchConfig.PLAIN);
            default -> Optional.empty();
        };
    }

    String address(TestServer server) {
        return switch (this) {
            // Locker asks for three replicas by default, which a single broker refuses.
            case KAFKA -> server.url() + "?replication=1";
            // A driver that discovers the replica set would bypass a proxy.
            case MONGODB -> server.url() + "/locker?directConnection=true";
            default -> server.url();
        };
    }

    /** Returns the default lease. Curator asks for 60 s, of which ZooKeeper grants 20 ticks. */
    Duration lease() {
        return switch (this) {
            case REDISSON -> Duration.ofSeconds(30);
            case CURATOR -> Duration.ofSeconds(40);
            default -> LockerOptions.defaults().lease();
        };
    }

    /** Opens a client with the library's default options. */
    ChildClient open(ChildProcess process, String address) throws IOException {
        return ChildClient.open(process, competitor, address);
    }
}
