package io.locker.testsupport.server;

import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The launch configuration of a MongoDB server, which accepts the commands that set fail points.
 *
 * @param topology the server's place in a deployment
 * @param flags additional flags, as on the command line of {@code mongod}
 */
public record MongoLaunchConfig(Topology topology, List<String> flags) implements ServerLaunchConfig {
    /** A replica set with one member. */
    public static final MongoLaunchConfig PLAIN = new MongoLaunchConfig(Topology.ONLY_MEMBER, List.of());

    /** A server without replication, and so without change streams and transactions. */
    public static final MongoLaunchConfig STANDALONE = new MongoLaunchConfig(Topology.STANDALONE, List.of());

    /** MongoDB's default for the time after which the members replace a silent primary. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(10);

    private static final String REPLICA_SET = "--replSet=";

    /** A server's place in a deployment. */
    public enum Topology {
        /** It belongs to no replica set. */
        STANDALONE,
        /** It is the only member of its replica set, and is ready when it is the primary. */
        ONLY_MEMBER,
        /** It is one of several members, and is ready when it listens. */
        MEMBER
    }

    /**
     * Starts a replica set, and waits until it has a primary and every member has the data. A member in its initial
     * sync votes but confirms no write, so until then the set does not survive the loss of its primary. A new primary
     * catches up for at most 2 s, as the backend's page advises; by default it would wait 10 s for a frozen member.
     *
     * @param size the number of members
     * @param electionTimeout the time after which the members replace a silent primary
     * @return the members, which the caller closes
     */
    public static TestCluster startCluster(int size, Duration electionTimeout) {
        return new MongoLaunchConfig(Topology.MEMBER, List.of()).startReplicaSet(size, electionTimeout);
    }

    /**
     * Starts a replica set as {@link #startCluster} does, whose members have this configuration. The flag
     * {@code --replSet=NAME} gives it another name than {@code locks}, as each part of a sharded cluster needs.
     *
     * @param size the number of members
     * @param electionTimeout the time after which the members replace a silent primary
     * @return the members, which the caller closes
     */
    public TestCluster startReplicaSet(int size, Duration electionTimeout) {
        Set<Integer> ports = new LinkedHashSet<>();
        List<ServerLaunchConfig> members = Collections.nCopies(size, this);
        TestCluster cluster = new TestCluster(members, port -> {
            // The ports are known only when the cluster first looks for its leader.
            if (ports.add(port) && ports.size() == size) {
                initiate(List.copyOf(ports), electionTimeout);
            }
            return isPrimary(port);
        });
        Await.until(
                Duration.ofMinutes(2),
                "every member has the data",
                () -> ports.stream().allMatch(MongoLaunchConfig::hasData));
        return cluster;
    }

    /**
     * Returns a copy with additional flags.
     *
     * @param more the flags, as on the command line of {@code mongod}
     * @return the new configuration
     */
    public MongoLaunchConfig with(String... more) {
        return new MongoLaunchConfig(
                topology, Stream.concat(flags.stream(), Stream.of(more)).toList());
    }

    @Override
    public String name() {
        return "mongodb";
    }

    @Override
    public List<String> programs() {
        return List.of("mongod", "/opt/locker-test/mongodb/bin/mongod");
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> command = new ArrayList<>(List.of(
                instance.program().toString(),
                "--dbpath=" + instance.directory(),
                "--bind_ip=127.0.0.1",
                "--port=" + instance.port(),
                "--nounixsocket",
                "--quiet",
                "--wiredTigerCacheSizeGB=0.26",
                "--setParameter=enableTestCommands=1",
                "--setParameter=diagnosticDataCollectionEnabled=false"));
        if (topology != Topology.STANDALONE) {
            command.addAll(List.of(REPLICA_SET + replicaSet(), "--oplogSize=200"));
        }
        flags.stream().filter(flag -> !flag.startsWith(REPLICA_SET)).forEach(command::add);
        // Beside four busy processes of its session, the server takes nine times as long for a batch of writes.
        return Programs.inOwnSession(command);
    }

    private String replicaSet() {
        return flags.stream()
                .filter(flag -> flag.startsWith(REPLICA_SET))
                .map(flag -> flag.substring(REPLICA_SET.length()))
                .findAny()
                .orElse("locks");
    }

    @Override
    public String url(int port) {
        return "mongodb://127.0.0.1:" + port;
    }

    @Override
    public boolean isReady(int port) {
        if (topology != Topology.ONLY_MEMBER) {
            return !hello(port).isEmpty();
        }
        String hello = hello(port);
        if (MongoWire.isTrue(hello, "isreplicaset")) {
            initiate(List.of(port), DEFAULT_ELECTION_TIMEOUT);
        }
        return MongoWire.isTrue(hello, "isWritablePrimary");
    }

    private static boolean isPrimary(int port) {
        return MongoWire.isTrue(hello(port), "isWritablePrimary");
    }

    private static boolean hasData(int port) {
        return MongoWire.isTrue(hello(port), "secondary") || isPrimary(port);
    }

    private static String hello(int port) {
        return MongoWire.run(port, "hello", 1, Duration.ofSeconds(1));
    }

    private void initiate(List<Integer> ports, Duration electionTimeout) {
        List<?> members = IntStream.range(0, ports.size())
                .mapToObj(i -> Map.of("_id", i, "host", "127.0.0.1:" + ports.get(i)))
                .toList();
        int timeout = (int) electionTimeout.toMillis();
        Map<String, ?> settings = Map.of(
                "electionTimeoutMillis",
                timeout,
                "heartbeatIntervalMillis",
                timeout / 5,
                "catchUpTimeoutMillis",
                2_000);
        MongoWire.run(
                ports.get(0),
                "replSetInitiate",
                Map.of("_id", replicaSet(), "members", members, "settings", settings),
                Duration.ofMinutes(1));
    }
}
