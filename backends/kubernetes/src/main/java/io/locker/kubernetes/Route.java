package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.spi.HostPort;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A way to the API server.
 *
 * @param proxy the proxy; null for a direct connection
 * @param isSocks whether the proxy speaks SOCKS 5, and not HTTP
 * @param user the user at an HTTP proxy; empty for none
 * @param password that user's password
 */
record Route(@Nullable HostPort proxy, boolean isSocks, String user, String password) {
    static final Route DIRECT = new Route(null, false, "", "");

    private static final Pattern URL =
            Pattern.compile("(?i)(?:(socks5h?://)|(?:http://)?(?:([^:/]*)(?::([^/]*))?@)?)([^/@]+)/?");

    /** Parses a proxy's URL; empty if it is malformed, or of a kind that is not supported. */
    static Optional<Route> ofProxy(String url) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        boolean isSocks = parts.group(1) != null;
        try {
            return HostPort.parse(parts.group(4), isSocks ? 1080 : 80)
                    .map(proxy -> new Route(proxy, isSocks, decode(parts.group(2)), decode(parts.group(3))));
        } catch (IllegalArgumentException malformedEscape) {
            return Optional.empty();
        }
    }

    private static String decode(@Nullable String part) {
        return part == null ? "" : URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
    }

    @Override
    public String toString() {
        return "proxy=" + (proxy == null ? "none" : proxy);
    }
}
