package io.locker.internal.proxy;

import io.locker.spi.HostPort;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the proxies that are set for the whole process, in its environment and in the JVM.
 *
 * <p>The environment's proxy is {@code HTTPS_PROXY} or {@code https_proxy}, written as
 * {@code [http://][USER:PASSWORD@]HOST[:PORT]} or {@code socks5://HOST[:PORT]}, with the user and the password
 * percent-encoded. A value that cannot be parsed is ignored. {@code https://HOST} is read as {@code http://HOST}, but
 * is ignored if it has a login, so that the password is not sent unencrypted. The JVM's proxy has its login in
 * {@code https.proxyUser} and {@code https.proxyPassword}. The loopback address bypasses both by default.
 *
 * <p>For an {@code http://} endpoint, {@code HTTP_PROXY} and {@code http.proxyHost} apply instead, and a SOCKS proxy is
 * ignored.
 *
 * <p>A proxy that does not respond delays a client's first request, by half of the request timeout if there is one
 * proxy. To avoid that delay, let the server's host bypass the proxy.
 */
public final class ProcessProxy {
    private static final String LOOPBACK = "(?i)(.*\\.)?localhost|127\\.[0-9.]+|::1";

    private ProcessProxy() {}

    /**
     * Returns the routes to an {@code http} or {@code https} server, in the order in which to try them. The direct
     * route is always among them, because such a proxy is often meant for other hosts or other programs. This method
     * does no I/O.
     */
    public static List<Route> routesTo(String scheme, HostPort server, Map<String, String> environment) {
        // The AWS SDK takes an entry for a whole domain, where the JDK takes it for one host.
        Optional<Route> exemption = Optional.of(Route.DIRECT)
                .filter(direct -> ExemptHosts.include(System.getProperty("http.nonProxyHosts", ""), server));
        return Stream.of(
                        ofEnvironment(scheme, server, environment),
                        exemption,
                        ofJvm(scheme, server),
                        Optional.of(Route.DIRECT))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private static Optional<Route> ofEnvironment(String scheme, HostPort server, Map<String, String> environment) {
        // The variable often says https:// for a plain proxy. A login that was meant for TLS is never sent without it.
        String url = variable(environment, scheme + "_proxy").replaceFirst("(?i)^https://(?!.*@)", "");
        boolean isExempt =
                server.host().matches(LOOPBACK) || ExemptHosts.include(variable(environment, "no_proxy"), server);
        return Route.ofProxy(url).map(proxy -> isExempt ? Route.DIRECT : proxy);
    }

    /** Some readers of environment files leave quotation marks in the value. */
    private static String variable(Map<String, String> environment, String name) {
        String upperCase = environment.getOrDefault(name.toUpperCase(Locale.ROOT), "");
        String value = upperCase.isBlank() ? environment.getOrDefault(name, "") : upperCase;
        return value.strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
    }

    private static Optional<Route> ofJvm(String scheme, HostPort server) {
        ProxySelector selector = ProxySelector.getDefault();
        if (selector == null) {
            return Optional.empty();
        }
        try {
            for (Proxy proxy : selector.select(URI.create(scheme + "://" + server))) {
                if (proxy.address() instanceof InetSocketAddress address) {
                    return Optional.of(new Route(
                            new HostPort(address.getHostString(), address.getPort()),
                            proxy.type() == Proxy.Type.SOCKS,
                            System.getProperty(scheme + ".proxyUser", ""),
                            System.getProperty(scheme + ".proxyPassword", "")));
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException notAUri) {
            return Optional.empty();
        }
    }
}
