package io.locker.testsupport.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.internal.tls.TlsOptions;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * The launch configuration of a Kubernetes API server without nodes or controllers. The servers of a process share one
 * etcd and one set of credentials.
 *
 * <p>The server's URL logs in as the service account of {@code deploy/kubernetes/lease-role.yaml}. The server is ready
 * once that file has been applied to the namespace {@value #NAMESPACE}, so a client has exactly the shipped Role.
 */
public final class KubernetesLaunchConfig implements ServerLaunchConfig {
    /** A server with data of its own. */
    public static final KubernetesLaunchConfig PLAIN = new KubernetesLaunchConfig(() -> "/" + UUID.randomUUID());

    /** The namespace in the server's URL. */
    public static final String NAMESPACE = "locks";

    private static final String ROLE_FILE = "deploy/kubernetes/lease-role.yaml";
    private static final String ADMIN_TOKEN = UUID.randomUUID().toString();
    private static final String STORAGE_PREFIX = "storage-prefix";
    private static final Map<String, String> COLLECTIONS = Map.of(
            "ServiceAccount", "/api/v1/namespaces/%s/serviceaccounts",
            "Role", "/apis/rbac.authorization.k8s.io/v1/namespaces/%s/roles",
            "RoleBinding", "/apis/rbac.authorization.k8s.io/v1/namespaces/%s/rolebindings");

    private final Supplier<String> storagePrefix;

    private KubernetesLaunchConfig(Supplier<String> storagePrefix) {
        this.storagePrefix = storagePrefix;
    }

    /**
     * Returns a configuration whose servers share their data, as the API servers of one cluster do.
     *
     * @return the configuration of a new cluster
     */
    public static KubernetesLaunchConfig newCluster() {
        String shared = "/" + UUID.randomUUID();
        return new KubernetesLaunchConfig(() -> shared);
    }

    /**
     * A response of the API server.
     *
     * @param status the HTTP status
     * @param body the body, in JSON
     */
    public record Response(int status, String body) {}

    /** Created with the first server, and deleted when the process exits. */
    private static final class Secrets {
        static final Path FOLDER = create();
        static final TestCertificate CERTIFICATE = TestCertificate.make(FOLDER, "san=ip:127.0.0.1");
        static final String TOKEN = UUID.randomUUID().toString();
        static final Path TOKEN_FILE = write(FOLDER.resolve("token"), TOKEN);
        static final Path USERS = write(
                FOLDER.resolve("users.csv"),
                ADMIN_TOKEN + ",admin,1,system:masters\n" + TOKEN + ",system:serviceaccount:" + NAMESPACE
                        + ":locker-client,2\n");
        static final SSLSocketFactory SOCKETS = new TlsOptions(CERTIFICATE.certificate(), null, null)
                .load()
                .context()
                .getSocketFactory();

        private static Path create() {
            try {
                Path folder = Files.createTempDirectory("locker-kubernetes-secrets-");
                Stream.of("", "store.p12", "server.crt", "server.key", "token", "users.csv")
                        .forEach(name -> folder.resolve(name).toFile().deleteOnExit());
                return folder;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** An etcd that no test stops or fills. */
    private static final class Storage {
        static final int PORT = TestServers.own(EtcdLaunchConfig.PLAIN).port();
    }

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public List<String> programs() {
        return List.of("/opt/locker-test/kubernetes/bin/kube-apiserver", "kube-apiserver");
    }

    /** A new prefix in etcd makes a server empty. */
    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        Programs.need("etcd", EtcdLaunchConfig.PLAIN.programs().toArray(String[]::new));
        write(instance.directory().resolve(STORAGE_PREFIX), storagePrefix.get());
        return List.of();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        TestCertificate certificate = certificate();
        return List.of(
                instance.program().toString(),
                "--etcd-servers=http://127.0.0.1:" + Storage.PORT,
                "--etcd-prefix=" + read(instance.directory().resolve(STORAGE_PREFIX)),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + instance.port(),
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--tls-cert-file=" + certificate.certificate(),
                "--tls-private-key-file=" + certificate.key(),
                "--client-ca-file=" + certificate.certificate(),
                "--token-auth-file=" + Secrets.USERS,
                "--authorization-mode=RBAC",
                "--service-account-key-file=" + certificate.certificate(),
                "--service-account-signing-key-file=" + certificate.key(),
                "--service-account-issuer=https://127.0.0.1:" + instance.port());
    }

    @Override
    public String url(int port) {
        return "kubernetes://127.0.0.1:" + port + "/" + NAMESPACE + "?ca="
                + certificate().certificate() + "&tokenFile=" + Secrets.TOKEN_FILE;
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(4);
    }

    @Override
    public boolean isReady(int port) {
        try {
            if (!ServerLaunchConfig.super.isReady(port)
                    || administer(port, "GET", "/readyz", "").status() != 200) {
                // Each check costs the server more than Await's interval is made for.
                Await.letPass(Duration.ofMillis(250));
                return false;
            }
            createNamespace(port, NAMESPACE, shippedRole());
            String leases = "/apis/coordination.k8s.io/v1/namespaces/" + NAMESPACE + "/leases?limit=1";
            return send(port, Secrets.TOKEN, "GET", leases, "").status() == 200;
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    /**
     * Returns the servers' self-signed certificate, which they also accept from a client, as the user {@code test}.
     *
     * @return the certificate and its key
     */
    public static TestCertificate certificate() {
        return Secrets.CERTIFICATE;
    }

    /**
     * Reads the manifest that Locker ships, from the checkout that contains the working directory.
     *
     * @return YAML documents
     */
    public static String shippedRole() {
        for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve(ROLE_FILE))) {
                return read(folder.resolve(ROLE_FILE));
            }
        }
        throw new IllegalStateException("The working directory must be in Locker's checkout. missing=" + ROLE_FILE);
    }

    /**
     * Creates a namespace and objects in it, as far as they do not exist. A Role takes effect a moment later.
     *
     * @param port the server's port
     * @param namespace the name of the namespace
     * @param manifest YAML documents of service accounts, Roles and RoleBindings
     */
    public static void createNamespace(int port, String namespace, String manifest) {
        create(port, "/api/v1/namespaces", "metadata: {name: " + namespace + "}");
        for (String document : manifest.split("(?m)^---$", -1)) {
            String kind = document.replaceFirst("(?sm).*?^kind: (\\w+).*", "$1");
            String collection = COLLECTIONS.get(kind);
            if (collection == null) {
                throw new IllegalArgumentException("The manifest has an unexpected object. kind=" + kind);
            }
            create(port, collection.replace("%s", namespace), document);
        }
    }

    private static void create(int port, String collection, String document) {
        Response response = administer(port, "POST", collection, document);
        if (response.status() != 201 && response.status() != 409) {
            throw new UncheckedIOException(new IOException("The server refused an object. response=" + response));
        }
    }

    /**
     * Sends a request as the cluster's administrator.
     *
     * @param port the server's port
     * @param method the HTTP method
     * @param path the path and the query
     * @param body YAML or JSON; empty for none
     * @return the response, whatever its status
     * @throws UncheckedIOException if there is no response
     */
    public static Response administer(int port, String method, String path, String body) {
        return send(port, ADMIN_TOKEN, method, path, body);
    }

    private static Response send(int port, String token, String method, String path, String body) {
        try {
            HttpsURLConnection http = (HttpsURLConnection)
                    URI.create("https://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
            http.setSSLSocketFactory(Secrets.SOCKETS);
            http.setConnectTimeout((int) Await.SOON.toMillis());
            http.setReadTimeout((int) Await.SOON.toMillis());
            http.setRequestMethod(method);
            http.setRequestProperty("Authorization", "Bearer " + token);
            http.setRequestProperty("Accept", "application/json, */*");
            if (!body.isEmpty()) {
                http.setRequestProperty("Content-Type", "application/yaml");
                http.setDoOutput(true);
                http.getOutputStream().write(body.getBytes(UTF_8));
            }
            int status = http.getResponseCode();
            try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                return new Response(status, in == null ? "" : new String(in.readAllBytes(), UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
