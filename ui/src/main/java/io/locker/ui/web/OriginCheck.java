package io.locker.ui.web;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps other sites from using a visitor's browser to reach the standalone server.
 *
 * <p>A request is also refused unless the host in its URL is an IP address, {@code localhost}, or the name on which the
 * server listens.
 */
final class OriginCheck {
    private static final Pattern LITERAL = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]+]");

    private OriginCheck() {}

    /**
     * Returns whether a {@code Host} header names this server. The owner of a foreign name can point it at this
     * machine, while nobody can repoint an IP address. The port is not checked, because a tunnel changes it.
     */
    static boolean isOwnHost(String header, String listenHost) {
        String host = header.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]{1,5}$", "");
        return host.equals("localhost")
                || host.equalsIgnoreCase(listenHost)
                || LITERAL.matcher(host).matches();
    }

    /** Returns whether the headers {@code Origin} and {@code Sec-Fetch-Site}, as far as present, name the page. */
    static boolean isOwnOrigin(String host, @Nullable String origin, @Nullable String site) {
        return (site == null || site.equals("same-origin") || site.equals("none"))
                && (origin == null
                        || origin.equalsIgnoreCase("http://" + host)
                        || origin.equalsIgnoreCase("https://" + host));
    }
}
