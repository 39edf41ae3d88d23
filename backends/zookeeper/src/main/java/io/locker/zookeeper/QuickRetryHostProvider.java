package io.locker.zookeeper;

import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import org.apache.zookeeper.client.HostProvider;
import org.jspecify.annotations.Nullable;

/**
 * Gives one client its servers in the order of a rotation that outlives it, so that its replacement does not start with
 * the server that just failed. Also shortens the client's wait for a silent server.
 *
 * <p>It overstates the number of servers at first, so that the client leaves a silent server sooner.
 */
final class QuickRetryHostProvider implements HostProvider {
    /** A server that is just starting may leave a handshake unanswered, which must not cost the whole session. */
    private static final int HANDSHAKES_PER_TIMEOUT = 3;

    /** A healthy server must have time to answer, however short the request timeout is. */
    private static final long MIN_HANDSHAKE_MILLIS = 1_000;

    private final AddressRotation servers;
    private final int firstDivisor;
    private volatile @Nullable HostAddress current;
    private volatile boolean retired;

    QuickRetryHostProvider(ZooKeeperAddress address, Duration requestTimeout, AddressRotation servers) {
        this.servers = servers;
        // A silent minority may use up half of the request timeout.
        int minority = Math.max(1, (servers.known().order().size() - 1) / 2);
        long handshakeMillis = Math.max(MIN_HANDSHAKE_MILLIS, requestTimeout.toMillis() / 2 / minority);
        int divisor = (int) ((address.sessionTimeoutMillis() + handshakeMillis - 1) / handshakeMillis);
        firstDivisor = servers.known().order().size() == 1 ? 1 : divisor; // a slow server is better than none
    }

    /**
     * Returns the number by which the client divides the session timeout to get its handshake timeout; it uses the
     * value for nothing else. The client calls this before it starts, for the timeout that it requests, and again after
     * each handshake, for the timeout that was granted. The first divisor could leave almost nothing of the latter.
     */
    @Override
    public int size() {
        int usual = Math.max(HANDSHAKES_PER_TIMEOUT, servers.known().order().size());
        return current != null ? usual : Math.max(usual, firstDivisor);
    }

    /** Does not sleep, because the client already pauses for up to a second between attempts. */
    @Override
    public InetSocketAddress next(long spinDelay) {
        reportFailure();
        servers.refresh(Duration.ofMillis(MIN_HANDSHAKE_MILLIS));
        HostAddress server = servers.known().order().getFirst();
        current = server;
        return server.socketAddress();
    }

    /** Moves the current server to the end of the rotation, which this provider then no longer changes. */
    void retire() {
        reportFailure();
        retired = true;
    }

    private void reportFailure() {
        HostAddress failed = current;
        if (failed != null && !retired) {
            servers.known().reportSilent(failed);
        }
    }

    @Override
    public void onConnected() {
        // The server is already first in the rotation.
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress connected) {
        throw new UnsupportedOperationException("The servers of an address cannot be changed.");
    }
}
