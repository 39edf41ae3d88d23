package io.locker.server.http;

import io.locker.server.http.request.AllowedHosts;
import io.locker.server.tls.ReloadingTls;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the HTTP endpoint.
 *
 * @param listen the address to listen on; port 0 selects a free port
 * @param tls the TLS configuration, which is consulted for each new connection so that its files may change; if empty,
 *     traffic is not encrypted
 * @param names the host names to accept
 */
public record HttpSettings(
        InetSocketAddress listen, Peers peers, Optional<ReloadingTls> tls, HttpLimits limits, AllowedHosts names) {
    /**
     * The settings that a follower uses to forward requests to the leader.
     *
     * @param urls the URL of each node's HTTP endpoint, such as {@code http://db-1:7421}, by the node's name; null
     *     where that is not known
     * @param tls the certificates with which nodes authenticate each other. Without them, a TLS endpoint redirects
     *     instead
     */
    public record Peers(Function<String, @Nullable String> urls, Optional<ReloadingTls> tls) {}
}
