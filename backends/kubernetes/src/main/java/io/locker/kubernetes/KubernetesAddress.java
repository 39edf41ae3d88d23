package io.locker.kubernetes;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import io.locker.versioned.StoreAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code kubernetes:} address, whose parameters are known to fit together. A null server or an empty namespace
 * stands for that of the pod or the kubeconfig.
 */
record KubernetesAddress(BackendUri uri, @Nullable HostPort server, String namespace, String prefix) {
    static final int HTTPS_PORT = 443;

    private static final String EXAMPLE = "kubernetes:shop or kubernetes://host:6443/shop";

    static KubernetesAddress of(OpenRequest request) {
        BackendUri uri = request.uri();
        uri.allowOnly(Set.of("prefix", "kubeconfig", "context", "tokenFile", "ca", "cert", "key"));
        Map<String, String> parameters = uri.parameters();
        if (uri.rest().contains("@")) {
            throw new IllegalArgumentException(
                    "The address must not contain a user or a token; use the parameter tokenFile. address=" + uri);
        }
        if (parameters.containsKey("cert") != parameters.containsKey("key")) {
            throw new IllegalArgumentException("The parameters cert and key must be given together. address=" + uri);
        }
        parameters.forEach((name, value) -> {
            if (value.isEmpty()) {
                throw new IllegalArgumentException("An address parameter must have a value. parameter=" + name);
            }
        });
        HostPort server = null;
        String path = uri.rest();
        if (path.matches("//[^/].*")) {
            StoreAddress authority = StoreAddress.of(request, EXAMPLE);
            List<HostPort> hosts = authority.hosts(HTTPS_PORT);
            if (hosts.size() > 1 || parameters.containsKey("kubeconfig") || parameters.containsKey("context")) {
                throw new IllegalArgumentException("The address must name either one API server or a kubeconfig, as in "
                        + EXAMPLE + ". address=" + uri);
            }
            server = hosts.getFirst();
            path = path.replaceFirst("//[^/]+", "");
        }
        String namespace = path.replaceAll("^/+|/$", "");
        if (!namespace.isEmpty()) {
            checkName("namespace", namespace);
        }
        return new KubernetesAddress(
                uri, server, namespace, checkName("prefix", parameters.getOrDefault("prefix", "locker")));
    }

    /** Returns a name that is safe in a URL, in a label and in the name of a Lease. */
    static String checkName(String field, String name) {
        if (!name.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException(
                    "A namespace or prefix must have 1 to 63 characters from [a-z0-9-], and no hyphen at either end. "
                            + field + "=" + name);
        }
        return name;
    }
}
