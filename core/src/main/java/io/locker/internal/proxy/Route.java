package io.locker.internal.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.spi.HostPort;
import java.net.URLDecoder;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A way to an HTTP server.
 *
 * @param proxy the proxy; null for a direct connection
 * @param isSocks whether the proxy speaks SOCKS 5, and not HTTP
 * @param user the user at an HTTP proxy; empty for none
 */
public record Route(@Nullable HostPort proxy, boolean isSocks, String user, String password) {
    public static final Route DIRECT = new Route(null, false, "", "");

    private static final Pattern URL =
            Pattern.compile("(?i)(?:(socks5h?://)|(?:http://)?(?:([^:/]*)(?::([^/]*))?@)?)([\\w.:\\[\\]-]+)/?");

    /** Parses a proxy's URL; empty if it is malformed, or of a kind that is not supported. */
    public static Optional<Route> ofProxy(String url) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        boolean isSocks = parts.group(1) != null;
        return HostPort.parse(parts.group(4), isSocks ? 1080 : 80)
                .map(proxy -> new Route(proxy, isSocks, decode(parts.group(2)), decode(parts.group(3))));
    }

    /** Text with a percent sign that starts no escape was not encoded, and stays as it is. */
    private static String decode(@Nullable String part) {
        if (part == null) {
            return "";
        }
        try {
            return URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return part;
        }
    }

    // Written out, because a new JVM is slow to link the methods that a record generates.
    @Override
    public boolean equals(Object other) {
        return other instanceof Route that
                && Objects.equals(proxy, that.proxy)
                && isSocks == that.isSocks
                && user.equals(that.user)
                && password.equals(that.password);
    }

    @Override
    public int hashCode() {
        return Objects.hash(proxy, isSocks, user, password);
    }

    @Override
    public String toString() {
        return "proxy=" + (proxy == null ? "none" : proxy);
    }
}
