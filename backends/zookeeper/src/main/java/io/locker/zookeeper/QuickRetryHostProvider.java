package io.locker.zookeeper;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/** The servers of one client. Shortens its wait for a silent server, and its rest after each round of servers. */
final class QuickRetryHostProvider implements HostProvider {
    /** The client would rest for a second, which is much of a short lease. */
    private static final long REST_MILLIS = 50;

    /** A server that is just starting may leave a handshake unanswered, which must not cost the whole session. */
    private static final int HANDSHAKES_PER_TIMEOUT = 3;

    /** A healthy server must have time to answer, however short the request timeout is. */
    private static final long MIN_HANDSHAKE_MILLIS = 1_000;

    private final HostProvider servers;
    private final int firstDivisor;
    private volatile boolean started;

    QuickRetryHostProvider(ZooKeeperAddress address, Duration requestTimeout) {
        servers = new StaticHostProvider(address.servers().stream()
                .map(server -> InetSocketAddress.createUnresolved(server.host(), server.port()))
                .toList());
        // A silent minority may use up half of the request timeout.
        int minority = Math.max(1, (servers.size() - 1) / 2);
        long handshakeMillis = Math.max(MIN_HANDSHAKE_MILLIS, requestTimeout.toMillis() / 2 / minority);
        int divisor = (int) ((address.sessionTimeoutMillis() + handshakeMillis - 1) / handshakeMillis);
        firstDivisor = servers.size() == 1 ? 1 : divisor; // a slow server is better than none
    }

    /**
     * The client waits for a handshake for the session timeout divided by this, and uses it for nothing else. It asks
     * before it starts, to divide the timeout that it requests. It asks again after each handshake, to divide the
     * timeout that was granted, of which the first divisor could leave next to nothing.
     */
    @Override
    public int size() {
        int usual = Math.max(HANDSHAKES_PER_TIMEOUT, servers.size());
        return started ? usual : Math.max(usual, firstDivisor);
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        started = true;
        return servers.next(Math.min(spinDelay, REST_MILLIS));
    }

    @Override
    public void onConnected() {
        servers.onConnected();
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
        return servers.updateServerList(addresses, current);
    }
}
