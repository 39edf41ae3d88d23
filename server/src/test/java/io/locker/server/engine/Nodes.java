package io.locker.server.engine;

import io.locker.server.InProcessCluster;
import io.locker.server.NodeAddress;
import io.locker.server.log.ReplicatedLog;
import io.locker.server.raft.LeaderPin;
import io.locker.server.raft.RaftReplicatedLog;
import io.locker.server.raft.TestLogs;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.raft.storage.FsyncListener;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Engines without client ports. A leader {@linkplain LeaderPin stays} until it hands over or any node stops. */
public final class Nodes extends InProcessCluster<ServerEngine> {
    /** Long, because a pause of this process stalls all nodes at once and must not cause an election. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

    private final String host;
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
        super(root, all, host);
        this.host = host;
        this.founders = founders;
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
        return addresses().get(node).peer();
    }

    /** Deletes the data directory of a node that does not run. */
    void loseDisk(int node) throws IOException {
        LostDiskTest.delete(directory(node));
    }

    @Override
    protected ServerEngine open(int node) {
        return open(node, TimeSource.system(), new FsyncListener() {});
    }

    /** Starts a node that uses the given clock to time how long it listens before it founds a cluster alone. */
    ServerEngine start(int node, TimeSource listening) {
        return add(node, open(node, listening, new FsyncListener() {}));
    }

    /** Starts a node that writes no entry to its disk until the future completes. */
    ServerEngine startWithStalledDisk(int node, CompletableFuture<Void> resumed) {
        return add(node, open(node, TimeSource.system(), new FsyncListener() {
            @Override
            public void fsyncStarted() {
                resumed.join();
            }
        }));
    }

    private ServerEngine open(int node, TimeSource listening, FsyncListener fsyncs) {
        List<String> members = node < founders
                ? addresses().stream().limit(founders).map(NodeAddress::peer).toList()
                : List.of();
        RaftSettings raft = TestLogs.settings(directory(node), address(node), host, members, ELECTION_TIMEOUT);
        EngineSettings settings = new EngineSettings(address(node), address(node), limits, Duration.ofSeconds(2));
        return new ServerEngine(
                settings,
                machine -> RaftReplicatedLog.open(raft, Optional.empty(), machine, fsyncs, listening),
                TimeSource.system(),
                () -> (System.currentTimeMillis() + aheadMillis.get()) * 1_000);
    }

    @Override
    protected ServerStatus statusOf(ServerEngine node) {
        return node.status();
    }

    @Override
    protected void shutDown(ServerEngine node) {
        node.close();
        pin.release();
    }

    @Override
    protected boolean confirmLeader(ServerEngine node) {
        return pin.tryPin(node.log(), all().stream().map(ServerEngine::log).toList());
    }

    /** Stops a node as a crash would, without a leadership transfer. */
    public void kill(int node) {
        remove(node).ifPresent(server -> {
            server.close(false);
            pin.release();
        });
    }

    ReplicatedLog log(int node) {
        return get(node).log();
    }

    @Override
    public void close() {
        IntStream.range(0, addresses().size()).forEach(this::kill);
    }
}
