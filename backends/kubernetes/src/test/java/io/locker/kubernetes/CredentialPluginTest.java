package io.locker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.kubernetes.ScriptedApiServer.Reply;
import io.locker.kubernetes.ScriptedApiServer.Request;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Kubeconfigs whose {@code exec} plugin is a script of the test's own. Its Nth run prints the token {@code tN}. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS)
final class CredentialPluginTest {
    /** Too short for the pause before a retry, on a clock that stands still. */
    private static final Duration ONE_ATTEMPT = Duration.ofMillis(20);

    private static final Duration LIFE = Duration.ofHours(1);
    private static final String VERSION = "client.authentication.k8s.io/v1beta1";

    private final ScriptedApiServer server = new ScriptedApiServer();
    private final VirtualTime time = new VirtualTime();
    private final List<LeaseStore> stores = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        stores.forEach(LeaseStore::close);
        server.close();
    }

    /** Writes a kubeconfig with further settings of {@code exec}, and a plugin that first runs the given line. */
    private void configure(String settings, String line) throws IOException {
        Path plugin = Files.writeString(
                folder.resolve("plugin"), """
                #!/bin/sh
                cd "$(dirname "$0")"
                echo "$$" >> runs
                run=$(grep -c . runs)
                %s
                echo '{"kind":"ExecCredential","status":{"expirationTimestamp":"%s","token":"t'"$run"'"}}'
                """.formatted(line, Instant.now().plus(LIFE)));
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
        Files.writeString(folder.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: k, user: u}}]
                clusters:
                - name: k
                  cluster:
                    server: https://127.0.0.1:%d
                    certificate-authority: %s
                    extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: shop}}]
                users:
                - name: u
                  user:
                    exec:
                      apiVersion: %s
                      command: ./plugin
                %s
                """.formatted(
                server.port(), KubernetesLaunchConfig.certificate().certificate(), VERSION, settings.indent(6)));
    }

    private LeaseStore open(TimeSource clock) {
        LeaseStore store =
                LeaseStore.of(KubernetesTestStore.request("kubernetes:?kubeconfig=" + folder.resolve("config"), clock));
        stores.add(store);
        return store;
    }

    private String tokenSentBy(LeaseStore store) {
        assertThat(store.get("lkey", ONE_ATTEMPT)).isEmpty();
        return server.requests()
                .get(server.requests().size() - 1)
                .authorization()
                .substring("Bearer ".length());
    }

    private List<String> runs() throws IOException {
        return Files.readAllLines(folder.resolve("runs"));
    }

    private void acceptOnly(String token) {
        server.answer(request -> request.authorization().equals("Bearer " + token) ? Reply.ABSENT : new Reply(401, ""));
    }

    static Stream<Arguments> hostedClusters() {
        return Stream.of(
                Arguments.argumentSet(
                        "EKS", """
                        args: [--region, eu-west-1, eks, get-token, --cluster-name, shop, --output, json]
                        env:
                        - name: AWS_PROFILE
                          value: my profile
                        """, "--region eu-west-1 eks get-token --cluster-name shop --output json", false),
                Arguments.argumentSet("GKE", """
                        installHint: Install the plugin
                          with gcloud.
                        provideClusterInfo: true
                        """, "", true),
                Arguments.argumentSet("AKS", """
                        args:
                        - get-token
                        - --login
                        - azurecli
                        env: null
                        interactiveMode: IfAvailable
                        provideClusterInfo: false
                        """, "get-token --login azurecli", false));
    }

    @ParameterizedTest
    @MethodSource("hostedClusters")
    void aPluginGetsItsSettingsAndRunsOnce(String settings, String arguments, boolean seesCluster) throws IOException {
        configure(settings, "cat; printf '%s\\n' \"$*\" \"$AWS_PROFILE\" \"$KUBERNETES_EXEC_INFO\" > seen");
        LeaseStore store = open(time);

        assertThat(tokenSentBy(store)).isEqualTo("t1");
        time.advance(LIFE.dividedBy(2));
        assertThat(tokenSentBy(store)).isEqualTo("t1");

        List<String> seen = Files.readAllLines(folder.resolve("seen"));
        Node info = Node.ofJson(seen.get(2));
        assertThat(runs()).hasSize(1);
        assertThat(seen.get(0)).isEqualTo(arguments);
        assertThat(seen.get(1).equals("my profile")).isEqualTo(settings.contains("AWS_PROFILE"));
        assertThat(info.text("apiVersion")).isEqualTo(VERSION);
        assertThat(info.text("spec", "interactive")).isEqualTo("false");
        assertThat(info.text("spec", "cluster", "server").endsWith(":" + server.port()))
                .isEqualTo(seesCluster);
        assertThat(info.text("spec", "cluster", "config", "audience")).isEqualTo(seesCluster ? "shop" : "");
    }

    @Test
    void anExpiredTokenIsNotSent() throws IOException {
        configure("", "");
        LeaseStore store = open(time);
        assertThat(tokenSentBy(store)).isEqualTo("t1");

        time.advance(LIFE.multipliedBy(2));

        assertThat(tokenSentBy(store)).isEqualTo("t2");
    }

    @Test
    void requestsDoNotWaitForARenewalBeforeTheExpiry() throws IOException {
        configure("", "until [ $run = 1 ] || [ -e go ]; do sleep 0.05; done");
        LeaseStore store = open(time);
        store.cluster().logins().accepted(Instant.now());
        time.advance(LIFE.minusSeconds(59));

        assertThat(tokenSentBy(store)).isEqualTo("t1");
        Files.createFile(folder.resolve("go"));

        Await.until("the new token is in use", () -> tokenSentBy(store).equals("t2"));
    }

    @Test
    void aWriteWithARevokedTokenSucceedsWithTheNextOne() throws IOException {
        configure("", "");
        LeaseStore store = open(TimeSource.system());

        for (String token : List.of("t2", "t3")) {
            acceptOnly(token);
            assertThat(store.put(new Put("lkey", "uid/7", "value", Set.of()), Await.EVENTUALLY))
                    .isEmpty();
        }

        assertThat(server.requests())
                .extracting(Request::authorization)
                .containsExactly("Bearer t1", "Bearer t2", "Bearer t2", "Bearer t3");
    }

    @Test
    void aUserWhoseEveryTokenIsRefusedIsToldSo() throws IOException {
        configure("", "");
        acceptOnly("none");
        LeaseStore store = open(time);

        assertThatThrownBy(() -> tokenSentBy(store)).hasMessageContaining("were replaced");
        for (int call = 0; call < 3; call++) {
            assertThatThrownBy(() -> tokenSentBy(store)).isInstanceOf(NotPermittedException.class);
        }
        assertThat(runs()).hasSize(2);
    }

    @Test
    void aFailedRenewalIsAnOutageThatEnds() throws IOException {
        configure("", "[ $run = 1 ] || [ -e back ] || { echo 'no network' >&2; exit 1; }");
        LeaseStore store = open(time);
        assertThat(tokenSentBy(store)).isEqualTo("t1");
        server.answer(request -> request.authorization().equals("Bearer t1") ? new Reply(401, "") : Reply.ABSENT);
        time.advance(LIFE.multipliedBy(2));

        assertThat(catchRuntimeException(() -> tokenSentBy(store)))
                .matches(RetryPolicy::mayPass)
                .hasMessageContaining("stderr=no network");
        Files.createFile(folder.resolve("back"));
        time.advance(Duration.ofSeconds(10));
        assertThat(tokenSentBy(store)).isNotEqualTo("t1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            args: [secret]                            | echo secret; echo no >&2; exit 127   | exitCode=127 stderr=no
            ''                                        | echo secret; exit                    | no ExecCredential
            ''                                        | yes secret                           | too large
            interactiveMode: Always                   | ''                                   | needs input
            'command: ./missing\\ninstallHint: Get it.' | ''                                 | installHint=Get it.
            """)
    void anUnusablePluginIsReportedWithoutSecrets(String settings, String line, String reason) throws IOException {
        configure(settings.translateEscapes(), line);

        assertThat(catchRuntimeException(() -> open(time)))
                .matches(RetryPolicy::isRefusal)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret");
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void aPluginThatHangsIsKilled() throws Exception {
        configure("", "touch started; exec sleep 600");
        FutureTask<RuntimeException> opening = new FutureTask<>(() -> catchRuntimeException(() -> open(time)));
        new Thread(opening).start();
        Await.until("the plugin runs", () -> Files.exists(folder.resolve("started")));
        ProcessHandle plugin = ProcessHandle.of(Long.parseLong(runs().get(0))).orElseThrow();

        time.advance(Await.EVENTUALLY.plusMinutes(1));

        assertThat(Await.get(opening))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("did not finish in time");
        Await.until("the plugin has ended", () -> !plugin.isAlive());
    }

    @Test
    void aPluginMayTakeLongerThanARequest() throws IOException {
        configure("", "sleep 0.3");
        BackendUri address = BackendUri.parse("kubernetes:?kubeconfig=" + folder.resolve("config"));

        try (LeaseStore store = LeaseStore.of(new OpenRequest(address, ONE_ATTEMPT, TimeSource.system()))) {
            assertThat(store.cluster().logins().read().token()).isEqualTo("t1");
        }
    }

    @Test
    void aPluginThatFailsAtFirstIsWorthAnotherAttempt() throws IOException {
        configure("args: [secret]", "[ $run != 1 ] || { echo secret; echo status 503 >&2; exit 1; }");

        assertThat(catchRuntimeException(() -> open(time)))
                .matches(RetryPolicy::mayPass)
                .hasMessageContaining("exitCode=1 stderr=status 503")
                .hasMessageNotContaining("secret");
        assertThat(tokenSentBy(open(time))).isEqualTo("t2");
    }

    @Test
    void onlyAClientThatNeverReachedTheServerPassesItsTokenOn() throws IOException {
        configure("", "");
        open(time).close();

        try (LeaseStore second = open(time)) {
            assertThat(tokenSentBy(second)).isEqualTo("t1");
        }
        open(time).close();
        time.advance(Duration.ofMinutes(1));

        assertThat(tokenSentBy(open(time))).isEqualTo("t3");
    }
}
