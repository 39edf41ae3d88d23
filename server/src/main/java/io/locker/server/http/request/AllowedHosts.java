package io.locker.server.http.request;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The host names that a node accepts over HTTP, as a defence against DNS rebinding. The owner of a domain can point it
 * at this node; a browser then lets that domain's pages read all responses, but it sends the domain as the host. An IP
 * address cannot be rebound, so all IP addresses are accepted.
 *
 * <p>The node's names are those in the settings {@code host}, {@code listen}, {@code nodes} and {@code http-hosts}.
 * Health checks and requests for metrics are answered under any name.
 */
public final class AllowedHosts {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-fA-F:.]+(%.*)?]");
    private static final AllowedHosts ANY = new AllowedHosts(List.of(), true, true);

    /** The suffixes of Kubernetes service names, which cannot be registered publicly. */
    private static final List<String> SERVICES = List.of(".svc", ".svc.cluster.local");

    private final Set<String> names;
    private final boolean all;
    private final boolean network;

    private AllowedHosts(Collection<String> names, boolean all, boolean network) {
        this.names = names.stream().map(AllowedHosts::plain).collect(Collectors.toUnmodifiableSet());
        this.all = all;
        this.network = network;
    }

    /** Returns an instance that accepts every name, for nodes that authenticate every client. */
    public static AllowedHosts any() {
        return ANY;
    }

    /**
     * Returns an instance that accepts the names of this machine and the given ones.
     *
     * @param names the additional names; one that begins with {@code *.} matches every subdomain
     * @param network whether other machines reach the node; if so, names without a dot and Kubernetes service names are
     *     also accepted, because the local network assigns them
     */
    public static AllowedHosts of(Collection<String> names, boolean network) {
        return new AllowedHosts(names, false, network);
    }

    /** Returns whether a request is accepted, given its header {@code Host} with or without a port. */
    public boolean serves(String header) {
        int colon = header.indexOf(':', header.lastIndexOf(']') + 1);
        String host = plain(colon < 0 ? header : header.substring(0, colon));
        return all
                || NUMBER.matcher(host).matches()
                || host.equals("localhost")
                || host.endsWith(".localhost")
                || names.contains(host)
                || names.stream().anyMatch(name -> name.startsWith("*.") && host.endsWith(name.substring(1)))
                || (network && (host.indexOf('.') < 0 || SERVICES.stream().anyMatch(host::endsWith)));
    }

    private static String plain(String host) {
        String lower = host.strip().toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
