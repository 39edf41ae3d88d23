package io.locker.server.http.request;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A check that refuses cross-site requests. A browser sends a page's requests to anything that it can reach, including
 * this machine and the local network. It also names the page's origin, in headers that a page cannot change. Other
 * programs do not send those headers.
 */
public final class CrossSiteCheck {
    private CrossSiteCheck() {}

    /**
     * The headers that identify the origin of a request.
     *
     * @param hosts the {@code Host} headers; a program may omit them
     * @param site the header {@code Sec-Fetch-Site}, if there is one
     * @param origin the header {@code Origin}, if there is one
     */
    public record RequestSource(
            List<String> hosts,
            @Nullable String site,
            @Nullable String origin) {

        /** Returns the source without its origin, for a file that another site may link to. */
        public RequestSource hostsOnly() {
            return new RequestSource(hosts, null, null);
        }
    }

    /**
     * Checks the origin of a request.
     *
     * @throws Problem.Refused if the request comes from a page of another site, or names a host that this node does not
     *     accept
     */
    public static void check(RequestSource from, AllowedHosts names) {
        if (!isOwn(from)) {
            throw Problem.of(
                            403,
                            "other-site",
                            "Cross-site requests are not allowed; use a program, such as curl, or type"
                                    + " the address into the browser. site=" + from.site() + " origin=" + from.origin(),
                            false)
                    .refused();
        }
        for (String host : from.hosts()) {
            if (!names.serves(host)) {
                throw Problem.of(
                                403,
                                "other-host",
                                "The Host header is not a name of this node; use the node's own name or IP address,"
                                        + " or add this name to the http-hosts setting. host=" + host,
                                false)
                        .with("host", host)
                        .refused();
            }
        }
    }

    /** Older browsers, and newer ones on unencrypted connections, send only the {@code Origin} header. */
    private static boolean isOwn(RequestSource from) {
        if (from.site() != null) {
            return List.of("same-origin", "none").contains(from.site().toLowerCase(Locale.ROOT));
        }
        String origin = from.origin();
        return origin == null
                || from.hosts().stream()
                        .anyMatch(host ->
                                origin.toLowerCase(Locale.ROOT).endsWith("://" + host.toLowerCase(Locale.ROOT)));
    }
}
