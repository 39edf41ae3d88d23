package io.locker.server;

import io.locker.server.engine.ServerStatus;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Nodes of one cluster in this process, each with ports and a directory of its own.
 *
 * @param <N> the part of a node that runs: the whole server, or only its engine
 */
public abstract class InProcessCluster<N> implements AutoCloseable {
    private final Path root;
    private final List<NodeAddress> addresses;
    private final Map<Integer, N> running = new ConcurrentSkipListMap<>();

    protected InProcessCluster(Path root, int count, String host) {
        this.root = root;
        addresses = Stream.generate(() -> freeAddress(host)).limit(count).toList();
    }

    /** Returns a local address with unused ports. */
    public static NodeAddress freeAddress() {
        return freeAddress("127.0.0.1");
    }

    private static NodeAddress freeAddress(String host) {
        return new NodeAddress(host, TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
    }

    protected abstract N open(int node);

    protected abstract ServerStatus statusOf(N node);

    protected abstract void shutDown(N node);

    /** Returns whether a node that serves may be reported as the leader. */
    protected boolean confirmLeader(N node) {
        return true;
    }

    protected final List<NodeAddress> addresses() {
        return addresses;
    }

    public final Path directory(int node) {
        return root.resolve("node-" + node);
    }

    /** Starts a node that does not run. */
    public final N start(int node) {
        return add(node, open(node));
    }

    protected final N add(int node, N started) {
        running.put(node, started);
        return started;
    }

    protected final Optional<N> remove(int node) {
        return Optional.ofNullable(running.remove(node));
    }

    /** Stops a node gracefully, with a leadership transfer. */
    public final void stop(int node) {
        remove(node).ifPresent(this::shutDown);
    }

    /** Returns a running node. */
    public final N get(int node) {
        N found = running.get(node);
        if (found == null) {
            throw new IllegalStateException("The node does not run. node=" + node);
        }
        return found;
    }

    /** Returns the running nodes. */
    public final List<N> all() {
        return List.copyOf(running.values());
    }

    /** Returns the index of a node that serves now. */
    public final Optional<Integer> serving() {
        return running.entrySet().stream()
                .filter(node -> statusOf(node.getValue()).serves())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Waits for a node that serves, and returns its index. */
    public final int leader() {
        AtomicInteger leader = new AtomicInteger(-1);
        Await.until("a node serves", () -> {
            serving().filter(node -> confirmLeader(get(node))).ifPresent(leader::set);
            return leader.get() >= 0;
        });
        return leader.get();
    }

    /** Waits for a node that serves, and returns the index of one that does not. */
    public final int follower() {
        int leader = leader();
        return running.keySet().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until all running nodes are ready, because a majority may serve before the last node has joined. */
    public final void awaitAllReady() {
        Await.until(
                "each node is ready",
                () -> all().stream().allMatch(node -> statusOf(node).isReady()));
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
