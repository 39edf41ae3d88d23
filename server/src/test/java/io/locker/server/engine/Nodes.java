package io.locker.server.engine;

import io.locker.server.log.ReplicatedLog;
import io.locker.server.raft.LeaderPin;
import io.locker.server.raft.RaftReplicatedLog;
import io.locker.server.raft.TestLogs;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.raft.storage.FsyncListener;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Nodes of one cluster in this process, each with a port and a directory of its own. */
public final class Nodes implements AutoCloseable {
    /** Long, because a pause of this process stalls all nodes at once and must not cause an election. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

    private final Path root;
    private final String host;
    private final List<String> addresses = new ArrayList<>();
    private final Map<Integer, ServerEngine> running = new ConcurrentSkipListMap<>();
    private final LeaderPin pin = new LeaderPin();
    private final int founders;
    private ServerLimits limits = ServerLimits.defaults();
    private final AtomicLong aheadMillis = new AtomicLong();

    /**
     * Prepares nodes, of which the first ones found the cluster.
     *
     * @param root the parent of their directories
     * @param founders the number of founders
     * @param all the total number of nodes
     */
    public Nodes(Path root, int founders, int all) {
        this(root, founders, all, "127.0.0.1");
    }

    /** Prepares nodes that use another name for the loopback address. */
    Nodes(Path root, int founders, int all, String host) {
        this.root = root;
        this.host = host;
        this.founders = founders;
        for (int i = 0; i < all; i++) {
            addresses.add(host + ":" + TestServers.freePort());
        }
    }

    /**
     * Starts nodes that found a cluster together.
     *
     * @param root the parent of their directories
     * @param count the number of nodes
     * @return the nodes
     */
    public static Nodes started(Path root, int count) {
        Nodes nodes = new Nodes(root, count, count);
        for (int i = 0; i < count; i++) {
            nodes.start(i);
        }
        return nodes;
    }

    /**
     * Sets the limits of nodes that are started later.
     *
     * @param changed the limits
     */
    public void limit(ServerLimits changed) {
        limits = changed;
    }

    /** Sets the offset of all nodes' wall clocks, which may be negative. */
    void setClocks(Duration ahead) {
        aheadMillis.set(ahead.toMillis());
    }

    /**
     * Returns the name of a node.
     *
     * @param node the node's index
     * @return its peer address
     */
    public String address(int node) {
        return addresses.get(node);
    }

    Path directory(int node) {
        return root.resolve("node-" + node);
    }

    /** Deletes the data directory of a node that does not run. */
    void loseDisk(int node) throws IOException {
        LostDiskTest.delete(directory(node));
    }

    /**
     * Starts a node.
     *
     * @param node the node's index
     * @return the node
     */
    public ServerEngine start(int node) {
        return start(node, TimeSource.system());
    }

    /** Starts a node that uses the given clock to time how long it listens before it founds a cluster alone. */
    ServerEngine start(int node, TimeSource listening) {
        return start(node, listening, new FsyncListener() {});
    }

    /** Starts a node that writes no entry to its disk until the future completes. */
    ServerEngine startWithStalledDisk(int node, CompletableFuture<Void> resumed) {
        return start(node, TimeSource.system(), new FsyncListener() {
            @Override
            public void fsyncStarted() {
                resumed.join();
            }
        });
    }

    private ServerEngine start(int node, TimeSource listening, FsyncListener fsyncs) {
        List<String> members = node < founders ? addresses.subList(0, founders) : List.of();
        RaftSettings raft = TestLogs.settings(directory(node), address(node), host, members, ELECTION_TIMEOUT);
        EngineSettings settings = new EngineSettings(address(node), address(node), limits, Duration.ofSeconds(2));
        ServerEngine server = new ServerEngine(
                settings,
                machine -> RaftReplicatedLog.open(raft, Optional.empty(), machine, fsyncs, listening),
                TimeSource.system(),
                () -> (System.currentTimeMillis() + aheadMillis.get()) * 1_000);
        running.put(node, server);
        return server;
    }

    /**
     * Returns a running node.
     *
     * @param node the node's index
     * @return the node
     */
    public ServerEngine get(int node) {
        ServerEngine server = running.get(node);
        if (server == null) {
            throw new IllegalStateException("The node does not run. node=" + node);
        }
        return server;
    }

    /**
     * Stops a node as a crash would, without a leadership transfer.
     *
     * @param node the node's index
     */
    public void kill(int node) {
        ServerEngine server = running.remove(node);
        if (server != null) {
            server.close(false);
            pin.release();
        }
    }

    /**
     * Stops a node gracefully.
     *
     * @param node the node's index
     */
    public void stop(int node) {
        ServerEngine server = running.remove(node);
        if (server != null) {
            server.close();
            pin.release();
        }
    }

    /**
     * Waits for a node that serves. It {@linkplain LeaderPin stays the leader} until it hands over or any node stops.
     *
     * @return the node's index
     */
    public int leader() {
        AtomicInteger leader = new AtomicInteger(-1);
        Await.until("a node serves", () -> {
            List<ReplicatedLog> logs = all().stream().map(ServerEngine::log).toList();
            serving().filter(node -> pin.tryPin(log(node), logs)).ifPresent(leader::set);
            return leader.get() >= 0;
        });
        return leader.get();
    }

    /** Waits until all running nodes are ready, because a majority may serve before the last node has joined. */
    public void awaitAllReady() {
        Await.until(
                "each node is ready",
                () -> all().stream().allMatch(node -> node.status().isReady()));
    }

    Optional<Integer> serving() {
        return running.entrySet().stream()
                .filter(node -> node.getValue().status().serves())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Waits for a node that serves, and returns one that does not.
     *
     * @return the node's index
     */
    public int follower() {
        int leader = leader();
        return running.keySet().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the running nodes.
     *
     * @return the nodes
     */
    public List<ServerEngine> all() {
        return List.copyOf(running.values());
    }

    ReplicatedLog log(int node) {
        return get(node).log();
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::kill);
    }
}
