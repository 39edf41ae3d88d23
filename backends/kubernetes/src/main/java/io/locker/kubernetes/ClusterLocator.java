package io.locker.kubernetes;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.proxy.ProcessProxy;
import io.locker.internal.proxy.Route;
import io.locker.internal.text.UserHome;
import io.locker.kubernetes.Cluster.Endpoint;
import io.locker.kubernetes.LoginSource.Identity;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import io.locker.versioned.StorePassword;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the cluster of an address. The first of these applies: the address's host, its kubeconfig, the variable
 * {@code KUBECONFIG}, the pod, and {@code ~/.kube/config}. A source that applies but is unusable is an error, because
 * the next one might lead to other locks.
 *
 * @param serviceAccount the directory in which a pod finds its service account
 */
record ClusterLocator(Map<String, String> environment, Path serviceAccount, UserHome home) {

    static ClusterLocator ofThisProcess() {
        return new ClusterLocator(
                System.getenv(), Path.of("/var/run/secrets/kubernetes.io/serviceaccount"), UserHome.ofThisProcess());
    }

    /** What the environment supplies where the address is silent. */
    private record Defaults(
            Endpoint endpoint,
            List<Route> routes,
            Supplier<String> namespace,
            Supplier<String> authority,
            Supplier<Identity> identity) {}

    Cluster locate(KubernetesAddress address, OpenRequest request) {
        StorePassword token = StorePassword.of(request).orElse(null);
        BackendUri uri = address.uri();
        Defaults defaults = defaults(address);
        Optional<Path> ca = uri.file("ca");
        Optional<Path> tokenFile = uri.file("tokenFile");
        Optional<Path> cert = uri.file("cert");
        Optional<Path> key = uri.file("key");
        Supplier<Identity> given = () -> new Identity(
                cert.map(LoginSource::base64).orElse(""),
                key.map(LoginSource::base64).orElse(""),
                token == null ? "" : token.read(),
                token == null ? tokenFile.orElse(null) : null);
        boolean hasIdentity = token != null || tokenFile.isPresent() || cert.isPresent();
        String namespace = address.namespace().isEmpty() ? defaults.namespace().get() : address.namespace();
        KubernetesAddress.checkName("namespace", namespace);
        LoginSource logins = new LoginSource(
                () -> ca.map(LoginSource::base64).orElseGet(defaults.authority()),
                hasIdentity ? given : defaults.identity(),
                new CredentialPlugin(request));
        logins.read();
        return new Cluster(defaults.endpoint(), defaults.routes(), namespace, logins);
    }

    private Defaults defaults(KubernetesAddress address) {
        BackendUri uri = address.uri();
        if (address.server() != null) {
            // The credentials of the pod and the kubeconfig are only for the servers that they come with.
            List<Route> routes = ProcessProxy.routesTo("https", address.server(), environment);
            return new Defaults(new Endpoint(address.server()), routes, () -> "default", () -> "", () -> {
                throw new IllegalArgumentException("An address with a host needs tokenFile, or cert and key;"
                        + " to name only a namespace, write kubernetes:NAMESPACE. address=" + uri);
            });
        }
        String context = uri.parameters().getOrDefault("context", "");
        List<Path> files = uri.file("kubeconfig").map(List::of).orElseGet(this::listedKubeconfigs);
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        if (files.isEmpty() && context.isEmpty() && !host.isEmpty()) {
            return pod(host);
        }
        Kubeconfig config = Kubeconfig.read(files.isEmpty() ? List.of(kubeconfigAtHome()) : files, context);
        return new Defaults(
                config.endpoint(),
                config.proxy()
                        .map(List::of)
                        .orElseGet(() ->
                                ProcessProxy.routesTo("https", config.endpoint().server(), environment)),
                config::namespace,
                () -> config.reread().authority(),
                () -> config.reread().identity());
    }

    /** Like kubectl, this skips the missing files of a list. If all are missing, reading them reports it. */
    private List<Path> listedKubeconfigs() {
        List<Path> files = Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1))
                .filter(name -> !name.isBlank())
                .map(name -> home.read(name, UnaryOperator.identity()))
                .toList();
        List<Path> present =
                files.stream().filter(file -> !Files.notExists(file)).toList();
        return present.isEmpty() ? files : present;
    }

    private Path kubeconfigAtHome() {
        Path file = home.read("$HOME/.kube/config", UnaryOperator.identity());
        if (Files.notExists(file)) {
            throw BackendUnavailableException.lasting(
                    "There is no kubeconfig; outside a pod, name one with KUBECONFIG or the parameter kubeconfig. file="
                            + file,
                    null);
        }
        return file;
    }

    private Defaults pod(String host) {
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        HostPort server = HostPort.parse(
                        (host.contains(":") ? "[" + host + "]" : host) + ":" + port, KubernetesAddress.HTTPS_PORT)
                .orElseThrow(() -> BackendUnavailableException.lasting(
                        "The pod's variables do not name an API server. KUBERNETES_SERVICE_HOST=" + host
                                + " KUBERNETES_SERVICE_PORT=" + port,
                        null));
        return new Defaults(
                new Endpoint(server),
                List.of(Route.DIRECT),
                () -> LoginSource.word(mounted("namespace")),
                () -> LoginSource.base64(mounted("ca.crt")),
                () -> new Identity("", "", "", mounted("token")));
    }

    private Path mounted(String name) {
        if (Files.notExists(serviceAccount)) {
            throw BackendUnavailableException.lasting(
                    "The pod has no service account token; set automountServiceAccountToken: true. directory="
                            + serviceAccount,
                    null);
        }
        return serviceAccount.resolve(name);
    }
}
