package io.locker.server.raft.transport;

import com.alipay.remoting.Connection;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.locker.internal.concurrent.DaemonThreads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Closes connections to an IP address that a peer no longer has. If another node has inherited the address, such a
 * connection neither breaks nor falls silent, and would otherwise be used forever.
 */
final class PeerAddressCheck {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final RpcClient client;
    private final Set<Endpoint> checking = ConcurrentHashMap.newKeySet();

    PeerAddressCheck(RpcClient client) {
        this.client = client;
    }

    /** Checks the connections to a peer in the background, at most once in each interval. */
    void request(Endpoint peer) {
        if (checking.add(peer)) {
            DaemonThreads.start("locker-peer-address", () -> {
                try {
                    closeOutdated(peer);
                    LockSupport.parkNanos(INTERVAL.toNanos());
                } finally {
                    checking.remove(peer);
                }
            });
        }
    }

    private void closeOutdated(Endpoint peer) {
        List<Connection> connections = client.getConnectionManager().getAll(peer.toString());
        List<InetAddress> current;
        try {
            current = List.of(InetAddress.getAllByName(peer.getIp()));
        } catch (UnknownHostException e) {
            return; // an outage of DNS must not end a working connection
        }
        for (Connection connection : connections) {
            InetSocketAddress remote = connection.getRemoteAddress();
            if (remote != null && !current.contains(remote.getAddress())) {
                connection.close();
            }
        }
    }
}
