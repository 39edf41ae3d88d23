package io.locker.kubernetes;

import io.locker.spi.HostPort;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hc.core5.net.InetAddressUtils;

/** Finds the proxy that is set for the whole process: in {@code HTTPS_PROXY}, as for kubectl, or else in the JVM. */
final class ProcessProxy {
    private ProcessProxy() {}

    /** Such a proxy is often meant only for the internet, so the direct route follows it. */
    static List<Route> routesTo(HostPort server, Map<String, String> environment) {
        String url = variable(environment, "HTTPS_PROXY");
        String exempt = "localhost,127.0.0.0/8,::1," + variable(environment, "NO_PROXY");
        Optional<Route> proxy = url.isEmpty()
                ? ofJvm(server)
                : Route.ofProxy(url)
                        .filter(route -> Stream.of(
                                        exempt.toLowerCase(Locale.ROOT).split(",", -1))
                                .noneMatch(entry -> covers(entry.strip(), server)));
        return proxy.map(route -> List.of(route, Route.DIRECT)).orElse(List.of(Route.DIRECT));
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
    }

    private static Optional<Route> ofJvm(HostPort server) {
        ProxySelector selector = ProxySelector.getDefault();
        try {
            for (Proxy proxy : selector == null ? List.<Proxy>of() : selector.select(URI.create("https://" + server))) {
                if (proxy.address() instanceof InetSocketAddress address) {
                    HostPort at = new HostPort(address.getHostString(), address.getPort());
                    return Optional.of(new Route(at, proxy.type() == Proxy.Type.SOCKS, "", ""));
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException notAUri) {
            return Optional.empty();
        }
    }

    /** An entry of {@code NO_PROXY} is an asterisk, a network, or a host or domain with an optional port. */
    private static boolean covers(String entry, HostPort server) {
        String host = server.host().toLowerCase(Locale.ROOT);
        if (entry.matches("[^/]+/[0-9]{1,3}")) {
            int slash = entry.indexOf('/');
            return isInNetwork(host, entry.substring(0, slash), Integer.parseInt(entry.substring(slash + 1)));
        }
        String name = entry.replaceFirst(":" + server.port() + "$", "").replaceAll("^\\*|[\\[\\]]", "");
        return entry.equals("*")
                || host.equals(name)
                || (!name.isEmpty() && host.endsWith(name.startsWith(".") ? name : "." + name));
    }

    private static boolean isInNetwork(String host, String network, int bits) {
        byte[] address = literal(host);
        byte[] base = literal(network);
        return address.length > 0
                && address.length == base.length
                && new BigInteger(1, address).xor(new BigInteger(1, base)).bitLength()
                        <= Byte.SIZE * base.length - bits;
    }

    /** Returns the bytes of an IP address, or none for a name, which is never looked up. */
    private static byte[] literal(String host) {
        try {
            return InetAddressUtils.isIPv4(host) || InetAddressUtils.isIPv6(host)
                    ? InetAddress.getByName(host).getAddress()
                    : new byte[0];
        } catch (UnknownHostException unknownScope) {
            return new byte[0];
        }
    }
}
