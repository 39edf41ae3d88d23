package io.locker.benchmarks.cluster;

import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServer;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The proxies through which the nodes of a cluster reach each other, so that a partition needs no root rights. A node
 * listens on 127.0.0.1, and advertises the same port on {@link #HOST}. A proxy knows the other end of a connection by
 * the process that owns it, so clients can pass the proxies during a partition. For use by one thread.
 */
public final class PeerNetwork implements AutoCloseable {
    /** The loopback address of the proxies. */
    static final String HOST = "127.0.0.2";

    private final Map<FaultProxy, Integer> nodeOfProxy = new HashMap<>();

    /** Starts a proxy for a port of the node with this index. */
    FaultProxy addProxy(int node, int port) {
        FaultProxy proxy = new FaultProxy(new InetSocketAddress(HOST, port), port);
        nodeOfProxy.put(proxy, node);
        return proxy;
    }

    /**
     * Holds back all data between each isolated node and every other node.
     *
     * @param nodes all nodes, in the order of their indexes
     */
    public void partition(List<TestServer> nodes, List<TestServer> isolated) {
        nodeOfProxy.forEach((proxy, index) -> {
            TestServer target = nodes.get(index);
            List<Long> cutOff = (isolated.contains(target) ? nodes : isolated)
                    .stream()
                            .filter(node -> !node.equals(target))
                            .flatMap(node -> node.pids().stream())
                            .toList();
            Map<Integer, Boolean> known = new ConcurrentHashMap<>();
            proxy.blockClients(clientPort ->
                    known.computeIfAbsent(clientPort, port -> SocketOwner.mayBeAmong(cutOff, port, proxy.port())));
        });
    }

    /** Delivers the data that was held back, and lets all nodes reach each other again. */
    public void heal() {
        nodeOfProxy.keySet().forEach(FaultProxy::thaw);
    }

    @Override
    public void close() {
        nodeOfProxy.keySet().forEach(FaultProxy::close);
    }
}
