package io.locker.server;

import io.locker.api.BackendUnavailableException;
import io.locker.server.access.HoldLog;
import io.locker.server.engine.Backup;
import io.locker.server.engine.EngineSettings;
import io.locker.server.engine.NodeDataSalvage;
import io.locker.server.engine.ServerEngine;
import io.locker.server.engine.ServerStatus;
import io.locker.server.http.HttpLimits;
import io.locker.server.log.LogException;
import io.locker.server.log.ReplicatedLog;
import io.locker.server.raft.RaftReplicatedLog;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.raft.storage.DataDirectoryCheck;
import io.locker.spi.TimeSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One running node of the lock server.
 *
 * <p>The server's time, by which it measures how long a lock has been held, never goes back.
 *
 * <p>A node does not warm its JVM up. Practice requests through the real log would use up tokens, and would fail on a
 * follower. Practice on a second, private lock table would exercise neither Raft nor TLS. A class-data sharing archive
 * would need a training run for each JDK.
 */
public final class LockerServer implements AutoCloseable {
    private static final Duration HAND_OVER = Duration.ofSeconds(2);

    private final NodeSecurity nodeSecurity;
    private final ServerEngine engine;
    private final ClientEndpoints endpoints;
    private final NodeMonitor monitor;
    private final Queue<HoldLog> holdLogs = new ConcurrentLinkedQueue<>();

    private LockerServer(
            NodeSecurity nodeSecurity, ServerEngine engine, ClientEndpoints endpoints, NodeMonitor monitor) {
        this.nodeSecurity = nodeSecurity;
        this.engine = engine;
        this.endpoints = endpoints;
        this.monitor = monitor;
    }

    /**
     * Starts a node. When this method returns, the node has opened its log and listens for clients. It serves them once
     * it is {@linkplain #ready() ready}.
     *
     * @throws LogException if the data directory is in use, damaged, from a later version or from another node, or the
     *     peer port cannot be opened
     * @throws BackendUnavailableException if a client port cannot be opened
     * @throws IllegalArgumentException if the host is a wildcard address, the node would listen beyond this machine
     *     without protection, or a security file cannot be read
     */
    public static LockerServer start(ServerConfig config, SecurityConfig security, HttpLimits httpLimits) {
        checkAddresses(config, security);
        NodeAddressCheck.checkFree(config);
        Deque<Runnable> opened = new ArrayDeque<>();
        boolean started = false;
        try {
            NodeSecurity nodeSecurity = new NodeSecurity(security, TimeSource.system(), LockerServer::timeOfDay);
            opened.push(nodeSecurity::close);
            nodeSecurity.warnAboutPeerCertificate(config.self().host());
            NodeMetrics metrics = new NodeMetrics(config, nodeSecurity, TimeSource.system());
            ServerEngine engine = engine(config, nodeSecurity, metrics);
            opened.push(engine::close);
            ClientEndpoints endpoints = ClientEndpoints.open(config, engine, nodeSecurity, httpLimits, metrics);
            started = true;
            return new LockerServer(
                    nodeSecurity, engine, endpoints, new NodeMonitor(engine, endpoints, metrics, config.cluster()));
        } finally {
            if (!started) {
                opened.forEach(Runnable::run);
            }
        }
    }

    /**
     * Runs a node's start-up checks, and checks that other nodes would accept its certificate. Creates nothing, listens
     * on no port, and queries no group directory. While a node runs on the data directory, its ports may be in use.
     *
     * @throws IllegalArgumentException if a setting or a file that it names is invalid
     * @throws LogException if the node would refuse its data directory
     * @throws BackendUnavailableException if the node could not open a port
     */
    public static void check(ServerConfig config, SecurityConfig security) {
        checkAddresses(config, security);
        NodeSecurity.checkFiles(security, config.self().host());
        if (DataDirectoryCheck.verify(raft(config))) {
            NodeAddressCheck.checkLocal(config.listen());
        } else {
            NodeAddressCheck.checkFree(config);
            NodeAddressCheck.checkPeerPortFree(config);
        }
    }

    private static void checkAddresses(ServerConfig config, SecurityConfig security) {
        NodeAddressCheck.checkName(config.self().host());
        security.check(config.listen());
    }

    /**
     * Reports each grant and each end of a hold from now on, while this node is the leader.
     *
     * @param out the consumer that receives one line of JSON per event, on a dedicated thread
     */
    public void logHolds(Consumer<String> out) {
        HoldLog log = new HoldLog(out, LockerServer::timeOfDay);
        holdLogs.add(log);
        engine.observe(log);
    }

    private static ServerEngine engine(ServerConfig config, NodeSecurity nodeSecurity, NodeMetrics metrics) {
        String name = config.self().peer();
        RaftSettings raft = raft(config);
        return new ServerEngine(
                new EngineSettings(name, config.self().toString(), config.limits(), HAND_OVER),
                machine -> RaftReplicatedLog.open(raft, nodeSecurity.peers(), machine, metrics, TimeSource.system()),
                TimeSource.system(),
                LockerServer::timeOfDay);
    }

    private static RaftSettings raft(ServerConfig config) {
        ServerConfig.Cluster cluster = config.cluster();
        List<String> unqualifiedPeers =
                cluster.unqualified().stream().map(NodeAddress::peer).toList();
        return new RaftSettings(
                config.data(),
                config.self().peer(),
                config.listen(),
                new RaftSettings.Group(cluster.name(), cluster.names(), cluster.founded(), unqualifiedPeers),
                cluster.electionTimeout());
    }

    /**
     * Initializes the data directory of a node in a new cluster from a back-up. Each other node is either restored from
     * the same file, with the same nodes and cluster name, or joins later.
     *
     * @param file the back-up, or the data directory of a stopped node
     * @param config the node's settings; the cluster must have a previously unused name
     * @throws LogException if the back-up is unreadable, damaged or from another version, or the data directory is not
     *     empty; nothing is left behind
     */
    public static void restore(Path file, ServerConfig config) {
        Backup.InitialLogState beginning = Files.isDirectory(file)
                ? NodeDataSalvage.read(machine -> RaftReplicatedLog.read(file, config.data(), machine))
                : Backup.read(file);
        RaftReplicatedLog.begin(
                raft(config), beginning.position().index(), beginning.position().term(), beginning.image());
    }

    private static long timeOfDay() {
        return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
    }

    /**
     * Returns a future that completes once this node is {@linkplain ServerStatus#isReady() ready}.
     *
     * @return the future; it fails with {@link LogException} if the node stops first
     */
    public CompletableFuture<Void> ready() {
        return monitor.ready();
    }

    /**
     * Returns a future that completes if this node has no data, and its cluster turns out to use the
     * {@linkplain ServerConfig#qualified unqualified} names. The node then does not join, and must be started again
     * under such a name.
     */
    public CompletableFuture<Void> unqualifiedClusterFound() {
        return ((RaftReplicatedLog) engine.log()).unqualifiedClusterFound();
    }

    /**
     * Returns a future that completes when a failure, such as a full disk or an unreadable entry, stops this node. The
     * node must then be restarted.
     */
    public CompletableFuture<LogException> failure() {
        return engine.failure();
    }

    /** Returns the status of the node. */
    public ServerStatus status() {
        return engine.status();
    }

    /** Returns the log, for membership changes, leadership transfers and snapshots. */
    public ReplicatedLog log() {
        return engine.log();
    }

    /**
     * Transfers leadership if this node is the leader, closes all connections, and stops the node. Blocks until that is
     * done.
     */
    @Override
    public void close() {
        monitor.close();
        engine.close();
        endpoints.close();
        nodeSecurity.close();
        holdLogs.forEach(HoldLog::close);
    }
}
