package io.locker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.proxy.Route;
import io.locker.internal.text.UserHome;
import io.locker.kubernetes.Cluster.Endpoint;
import io.locker.spi.HostPort;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds clusters in an environment, a home and a pod of the test's own. Nothing connects. */
@Tag("ci")
final class ClusterLocatorTest {
    private static final String CONFIG = """
            apiVersion: v1
            clusters:
            - cluster:
                server: https://one.invalid:6443
              name: one
            - name: two
              cluster: {server: "https://two.invalid/k8s/c-7/", tls-server-name: api.invalid}
            contexts:
            - context: {cluster: one, user: me, namespace: shop} # the usual one
              name: first
            - context: {cluster: two, user: me}
              name: arn:aws:eks:second
            current-context: first
            preferences: {}
            users:
            - name: me
              user:
                token: secret
            """;

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    private Cluster locate(String address) {
        var request = KubernetesTestStore.request(address);
        return new ClusterLocator(environment, folder.resolve("pod"), new UserHome(Map.of(), folder.toString()))
                .locate(KubernetesAddress.of(request), request);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        return Files.writeString(folder.resolve(name), text);
    }

    private void enterPod() throws IOException {
        environment.put("KUBERNETES_SERVICE_HOST", "2001:db8::1");
        environment.put("KUBERNETES_SERVICE_PORT", "8443");
        write("pod/namespace", "own");
        write("pod/token", "of-the-pod");
        Files.copy(KubernetesLaunchConfig.certificate().certificate(), folder.resolve("pod/ca.crt"));
    }

    private static String token(Cluster cluster) {
        return cluster.logins().read().token();
    }

    private void assertRefused(String address, String reason) {
        assertThatThrownBy(() -> locate(address))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageContaining(reason)
                .satisfies(e -> assertThat(e + " " + e.getCause()).doesNotContain("secret"));
    }

    @Test
    void aPodUsesItsServiceAccountBeforeTheKubeconfigAtHome() throws IOException {
        write(".kube/config", CONFIG);
        enterPod();

        assertThat(locate("kubernetes:")).hasToString("server=[2001:db8::1]:8443 namespace=own");
        assertThat(locate("kubernetes:other").namespace()).isEqualTo("other");
        assertThat(token(locate("kubernetes:"))).isEqualTo("of-the-pod");
        assertThat(token(locate("kubernetes:?context=first"))).isEqualTo("secret");
    }

    @Test
    void anUnusableSourceDoesNotLeadToAnotherCluster() throws IOException {
        assertRefused("kubernetes:", "There is no kubeconfig");
        write(".kube/config", CONFIG);
        environment.put("KUBERNETES_SERVICE_HOST", "pod.invalid");
        assertRefused("kubernetes:", "automountServiceAccountToken");
        enterPod();
        environment.put("KUBECONFIG", folder.resolve("missing").toString());
        assertRefused("kubernetes:", "There is no such file.");
    }

    @Test
    void aNamedHostNeverGetsTheCredentialsOfTheEnvironment() throws IOException {
        enterPod();
        environment.put("KUBECONFIG", write("config", CONFIG).toString());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> locate("kubernetes://shop"))
                .withMessageContaining("write kubernetes:NAMESPACE");
    }

    @Test
    void aContextSelectsTheServerAndTheNamespace() throws IOException {
        write(".kube/config", CONFIG);

        assertThat(locate("kubernetes:")).hasToString("server=one.invalid:6443 namespace=shop");
        Cluster second = locate("kubernetes:?context=arn:aws:eks:second");
        assertThat(second.endpoint())
                .isEqualTo(new Endpoint(new HostPort("two.invalid", 443), "api.invalid", "/k8s/c-7"));
        assertThat(second.namespace()).isEqualTo("default");
        assertRefused("kubernetes:?context=third", "known=[first, arn:aws:eks:second]");
    }

    @Test
    void theFirstKubeconfigWinsAndPathsAreRelativeToTheirFile() throws IOException {
        write("a/token", "\ufefffrom-a\r\n");
        Path first = write("a/config", "users: [{name: me, user: {tokenFile: token}}]\nclusters: null");
        String missing = folder.resolve("missing").toString();
        environment.put(
                "KUBECONFIG",
                String.join(
                        File.pathSeparator,
                        "",
                        missing,
                        first.toString(),
                        write("b/config", CONFIG).toString()));

        assertThat(token(locate("kubernetes:"))).isEqualTo("from-a");
    }

    @Test
    void aKubeconfigMayBeSavedOnWindowsOrAsJson() throws IOException {
        Path file = folder.resolve("config");
        Files.writeString(file, "\ufeff---\r\n" + CONFIG.replace("\n", "\r\n") + "---\r\n");
        assertThat(token(locate("kubernetes:?kubeconfig=" + file))).isEqualTo("secret");

        Files.writeString(file, """
                {
                \t"current-context": "c",
                \t"contexts": [{"name": "c", "context": {"cluster": "k", "user": "u", "namespace": "123"}}],
                \t"clusters": [{"name": "k", "cluster": {"server": "https://one.invalid"}}],
                \t"users": [{"name": "u", "user": {"token": "t"}}]
                }
                """);
        assertThat(locate("kubernetes:?kubeconfig=" + file)).hasToString("server=one.invalid:443 namespace=123");
    }

    @Test
    void aClientCertificateMayBeInlineOrInFiles() throws IOException {
        TestCertificate own = KubernetesLaunchConfig.certificate();
        String certificate = LoginSource.base64(own.certificate());
        String user = "client-certificate-data: " + certificate + "\n    client-key: " + own.key();
        write(".kube/config", CONFIG.replace("token: secret", user));
        assertThat(locate("kubernetes:").logins().read().identity().certificate())
                .isEqualTo(certificate);

        write(".kube/config", CONFIG.replace("token: secret", user + "\n    client-key-data: secret"));
        assertRefused("kubernetes:", "part=client-key");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            token: secret            | exec: {args: [secret]}               | needs a command
            token: secret            | auth-provider: {name: oidc}          | setting=auth-provider
            token: secret            | password: secret                     | neither a token nor
            token: secret            | {token: secret, as: admin}           | does not impersonate
            token: secret            | token: Bearer secret                 | one word
            token: secret            | token: secret: more                  | line=18
            token: secret            | token: !!int secret                  | not valid YAML
            token: secret            | tokenFile: missing                   | There is no such file.
            https://one              | http://one                           | https:// URL
            https://one              | https://me:secret@one                | https:// URL
            current-context: first   | current-context: ""                  | no current context
            user: me, namespace      | user: you, namespace                 | missing=user name=you
            """)
    void anUnusableKubeconfigIsRefusedWithoutItsSecrets(String usual, String changed, String reason)
            throws IOException {
        write(".kube/config", CONFIG.replace(usual, changed));

        assertRefused("kubernetes:", reason);
    }

    @ParameterizedTest
    @CsvSource({
        "insecure-skip-tls-verify, true",
        "proxy-url, socks5://me:secret@proxy.invalid",
        "proxy-url, https://proxy.invalid"
    })
    void anUnsupportedClusterSettingIsRefused(String name, String value) throws IOException {
        write(".kube/config", CONFIG.replace(":6443", ":6443\n    " + name + ": " + value));

        assertRefused("kubernetes:", "setting=" + name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{token: old, token: 007}",
                "<<: {token: 007}",
                "&self {<<: [*self, {token: 007}]}",
                "{token: 007, <<: *other}",
                "<<: [{token: 007}, *other]"
            })
    void repeatedKeysAndMergesAreRead(String user) throws IOException {
        String aliases = "x: &other {token: other}\ny: [" + "*other, ".repeat(100) + "]\n";
        write(".kube/config", aliases + CONFIG.replace("token: secret", user));

        assertThat(token(locate("kubernetes:"))).isEqualTo("007");
    }

    @Test
    void aKubeconfigMayHaveSeveralMegabytes() throws IOException {
        write(".kube/config", CONFIG + ("- {name: other, user: {token: " + "x".repeat(3_400) + "}}\n").repeat(1_000));

        assertThat(token(locate("kubernetes:"))).isEqualTo("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one.invalid   | ''                    | true
            one.invalid   | ne.invalid,10.0.0.0/8 | true
            one.invalid   | one.invalid:443       | true
            one.invalid   | a, ONE.invalid:6443   | false
            one.invalid   | invalid               | false
            one.invalid   | *.invalid             | false
            one.invalid   | *                     | false
            192.0.2.200   | 192.0.2.0/25          | true
            192.0.2.100   | 192.0.2.0/25          | false
            [2001:db8::1] | 2001:db8::/32         | false
            127.0.0.1     | ''                    | false
            """)
    void theHttpsProxyIsNotUsedForHostsInNoProxy(String host, String exempt, boolean isUsed) throws IOException {
        write(".kube/config", CONFIG.replace("one.invalid", host));
        environment.put("https_proxy", "proxy.invalid:3128");
        environment.put("NO_PROXY", exempt);

        assertThat(locate("kubernetes:").routes())
                .hasToString(isUsed ? "[proxy=proxy.invalid:3128, proxy=none]" : "[proxy=none]");
    }

    @Test
    void aPodConnectsDirectly() throws IOException {
        enterPod();
        environment.put("HTTPS_PROXY", "http://proxy.invalid");

        assertThat(locate("kubernetes:").routes()).containsExactly(Route.DIRECT);
    }

    @Test
    void aTokenFileInTheAddressReplacesAPlugin() throws IOException {
        write(".kube/config", CONFIG.replace("token: secret", "exec: {command: aws}"));

        assertThat(token(locate("kubernetes:?tokenFile=" + write("token", "given\n"))))
                .isEqualTo("given");
    }

    @Test
    void aRunningClientTakesNewCredentialsOnlyForItsServer() throws IOException {
        write(".kube/config", CONFIG);
        Cluster cluster = locate("kubernetes:");

        write(".kube/config", CONFIG.replace("secret", "renewed").replace("-context: first", "-context: other"));
        assertThat(token(cluster)).isEqualTo("renewed");
        write(".kube/config", CONFIG.replace("secret", "of-another").replace("one.invalid", "three.invalid"));
        assertThat(token(cluster)).isEqualTo("renewed");
        write(".kube/config", "clusters: [");
        assertThat(token(cluster)).isEqualTo("renewed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~", "null", "Null", "NULL", ""})
    void aNullIsAnAbsentSettingUnlessItIsQuoted(String none) throws IOException {
        write(
                ".kube/config",
                CONFIG.replace(":6443", ":6443\n    proxy-url: " + none)
                        .replace("shop", none)
                        .replace("token: secret", "token: '~'\n    as: " + none + "\n    tokenFile: " + none));

        Cluster cluster = locate("kubernetes:");

        assertThat(cluster.routes()).containsExactly(Route.DIRECT);
        assertThat(cluster.namespace()).isEqualTo("default");
        assertThat(token(cluster)).isEqualTo("~");
    }
}
