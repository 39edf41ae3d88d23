package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.server.engine.SimulatedLog.Snapshot;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.service.ServiceMessage;
import io.locker.spi.TimeSource;
import io.locker.testsupport.sim.table.ServiceWorld;
import io.locker.testsupport.sim.world.OrderedDelivery;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One run of a node, from start to crash: the production {@link ServerEngine} on a simulated machine. */
final class SimulatedNode {
    private static final ServerLimits LIMITS = withSnapshotBytes(ServerLimits.of(256L << 20), 4_000);

    /** The maximum error of a node's wall clock, in microseconds. */
    private static final long MOST_WRONG = 2_000_000;

    private final SimulatedCluster cluster;
    private final ServiceWorld world;
    private final String name;
    private final SeededRandom dice;
    private final SimProcess host;
    private final SimulatedNodeLog log;
    private final ServerEngine engine;
    private final List<NodeConnection> connections = new ArrayList<>();
    private boolean cutOff;

    /**
     * Starts a node.
     *
     * @param cluster the cluster
     * @param name the node's name, which stays the same across restarts
     * @param disk the node's stored state
     */
    SimulatedNode(SimulatedCluster cluster, String name, Snapshot disk) {
        this.cluster = cluster;
        this.name = name;
        world = cluster.world();
        dice = world.dice().split();
        host = world.newHost(dice);
        log = new SimulatedNodeLog(cluster, this, disk);
        String signature = name + "/" + Long.toHexString(dice.next());
        long wrong = dice.between(0, 2 * MOST_WRONG) - MOST_WRONG;
        engine = new ServerEngine(
                new EngineSettings(name, signature, LIMITS, Duration.ZERO),
                log::open,
                new NodeTime(),
                () -> world.micros() + wrong);
        var _ = engine.failure().thenAccept(cluster::stopped);
    }

    String name() {
        return name;
    }

    SimProcess host() {
        return host;
    }

    SimulatedNodeLog log() {
        return log;
    }

    ServerEngine engine() {
        return engine;
    }

    boolean isReachable() {
        return !host.isGone() && !host.isFrozen() && !cutOff;
    }

    /** Partitions this node from the others, or heals the partition; clients can still reach it. */
    void cutOff(boolean is) {
        cutOff = is;
    }

    boolean isCutOff() {
        return cutOff;
    }

    /** Crashes the node. Clients notice if only the process died, but not if the whole machine did. */
    void crash() {
        if (!host.isFrozen() && dice.chance(500)) {
            engine.close(false);
        }
        host.crash();
    }

    Optional<ServiceConnection> connect(ServiceListener listener) {
        if (host.isGone() || host.isFrozen()) {
            return Optional.empty();
        }
        try {
            NodeConnection connection = new NodeConnection(listener);
            connections.add(connection);
            return Optional.of(connection);
        } catch (NotServingException e) {
            return Optional.empty();
        }
    }

    /** Simulates a network fault that ends all connections, which both sides notice. */
    void disconnect() {
        for (NodeConnection connection : connections) {
            connection.close();
            connection.end(new BackendUnavailableException("The connection was reset.", null), Optional.empty());
        }
        connections.clear();
    }

    private final class NodeConnection implements ServiceConnection, MessageSink {
        private final ServiceListener listener;
        private final ClientConnection client;
        private final OrderedDelivery inbox = new OrderedDelivery(world.timeline(), host::run);

        NodeConnection(ServiceListener listener) {
            this.listener = listener;
            client = engine.connect(this);
            cluster.bugs().open(listener);
        }

        @Override
        public void send(List<ServiceCall> calls) {
            inbox.after(0, () -> {
                cluster.bugs().hear(calls, listener);
                client.send(calls);
            });
        }

        @Override
        public void close() {
            inbox.after(0, client::close);
        }

        @Override
        public void deliver(List<ServiceMessage> messages) {
            cluster.bugs().say(messages, listener);
        }

        @Override
        public long unsentBytes() {
            return 0;
        }

        @Override
        public void end(BackendUnavailableException why, Optional<String> other) {
            listener.ended(why);
        }
    }

    /** The monotonic clock of the machine. */
    private final class NodeTime implements TimeSource {
        private final long speed = cluster.bugs().speedOfClocks();

        @Override
        public long nanos() {
            return host.clock().now() * speed;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            boolean[] cancelled = {false};
            host.atLocal((atNanos + speed - 1) / speed, () -> {
                if (!cancelled[0]) {
                    task.run();
                }
            });
            return () -> cancelled[0] = true;
        }
    }

    /** Returns a copy of the limits that takes a snapshot after the given bytes of entries. */
    static ServerLimits withSnapshotBytes(ServerLimits limits, long bytes) {
        return new ServerLimits(limits.ofConnection(), limits.ofEntry(), limits.calls(), bytes, limits.tableBytes());
    }
}
