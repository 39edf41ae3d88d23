package io.locker.kubernetes;

import static io.locker.api.AcquireOptions.within;
import static io.locker.kubernetes.KubernetesTestStore.LEASES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import com.grack.nanojson.JsonWriter;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.text.UserHome;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.versioned.VersionedBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials, permissions and other programs' Leases on a real API server. */
@Tag("ci")
final class KubernetesServerTest extends HealthContract {
    private static final Duration TIMEOUT = Await.EVENTUALLY;
    private static final LockerOptions PATIENT = LockerOptions.defaults()
            .withLease(Duration.ofMinutes(2))
            .withRequestTimeout(TIMEOUT)
            .withKeptLocks(false);
    private static final String ACCOUNT = "kind: ServiceAccount\n    name: locker-client";

    private final KubernetesTestStore store = KubernetesTestStore.shared();
    private final TestCertificate certificate = KubernetesLaunchConfig.certificate();

    /** A namespace that only this test uses. */
    private final String namespace = store.prefix();

    @TempDir
    private Path folder;

    private String addressInOwnNamespace() {
        return store.address().replace("/" + KubernetesLaunchConfig.NAMESPACE + "?", "/" + namespace + "?");
    }

    /** Applies a manifest to the test's namespace, for the user of the server's URL. */
    private void grant(String manifest) {
        String elsewhere = ACCOUNT + "\n    namespace: " + KubernetesLaunchConfig.NAMESPACE;
        KubernetesLaunchConfig.createNamespace(store.port(), namespace, manifest.replace(ACCOUNT, elsewhere));
    }

    private static void awaitPermission(LeaseStore client) {
        Await.until("the Role is in effect", () -> catchRuntimeException(() -> client.get("f", TIMEOUT)) == null);
    }

    /** Mounts a token as the kubelet does. It is valid for as long as the Secret exists. */
    private void mountToken(String secret) throws IOException {
        String objects = "/api/v1/namespaces/" + namespace;
        store.administer("POST", objects + "/secrets", "metadata: {name: " + secret + "}");
        String request = "spec: {boundObjectRef: {apiVersion: v1, kind: Secret, name: " + secret + "}}";
        String token = store.administer("POST", objects + "/serviceaccounts/locker-client/token", request)
                .text("status", "token");
        Files.move(
                Files.writeString(folder.resolve("next"), token),
                folder.resolve("token"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void aPodKeepsItsHoldWhileItsTokenIsRotated() throws Exception {
        KubernetesLaunchConfig.createNamespace(store.port(), namespace, KubernetesLaunchConfig.shippedRole());
        Files.writeString(folder.resolve("namespace"), namespace);
        Files.copy(certificate.certificate(), folder.resolve("ca.crt"));
        mountToken("first");
        Path oldToken = Files.copy(folder.resolve("token"), folder.resolve("old"));
        ClusterLocator pod = new ClusterLocator(
                Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", "" + store.port()),
                folder,
                new UserHome(Map.of(), folder.toString()));
        var request = KubernetesTestStore.request("kubernetes:", TimeSource.system());
        LeaseStore client = new LeaseStore(pod.locate(KubernetesAddress.of(request), request), "locker", request);
        awaitPermission(client);

        try (Locker locker = Locker.using(VersionedBackend.open(client, request), PATIENT);
                Hold hold = locker.lock("a").acquire(within(TIMEOUT));
                LeaseStore old = LeaseStore.of(KubernetesTestStore.request(
                        addressInOwnNamespace().replaceFirst("tokenFile=[^&]*", "tokenFile=" + oldToken),
                        request.time()))) {
            mountToken("second");
            store.administer("DELETE", "/api/v1/namespaces/" + namespace + "/secrets/first", "");
            Await.until(
                    "the server refuses the old token",
                    () -> catchRuntimeException(() -> old.get("f", TIMEOUT)) instanceof NotPermittedException);

            locker.lock("b").acquire(within(TIMEOUT)).close();
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void theDoctorFindsATokenThatExpiresInTenMinutes() throws IOException {
        KubernetesLaunchConfig.createNamespace(store.port(), namespace, KubernetesLaunchConfig.shippedRole());
        String tokens = "/api/v1/namespaces/" + namespace + "/serviceaccounts/locker-client/token";
        String token = store.administer("POST", tokens, "spec: {expirationSeconds: 600}")
                .text("status", "token");
        Path file = Files.writeString(folder.resolve("token"), token);

        assertThat(examine(addressInOwnNamespace().replaceFirst("tokenFile=[^&]*", "tokenFile=" + file))
                        .findings())
                .anyMatch(finding -> finding.contains("The token expires soon"))
                .noneMatch(finding -> finding.contains(token));
    }

    @Test
    void aKubeconfigLogsInWithItsClientCertificate() throws Exception {
        grant(KubernetesLaunchConfig.shippedRole().replace(ACCOUNT, "kind: User\n    name: test"));
        String pem = LoginSource.base64(certificate.certificate());
        Path config = Files.writeString(folder.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: k, user: u, namespace: %s}}]
                clusters: [{name: k, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}]
                users: [{name: u, user: {client-certificate-data: %s, client-key-data: %s}}]
                """.formatted(
                        namespace, store.port(), pem, pem, LoginSource.base64(certificate.key())));
        String address = "kubernetes:?kubeconfig=" + config;
        try (LeaseStore client = LeaseStore.of(KubernetesTestStore.request(address, TimeSource.system()))) {
            awaitPermission(client);
        }

        try (Locker locker = Locker.open(address, PATIENT)) {
            locker.lock("a").acquire(within(TIMEOUT)).close();
        }
        assertThat(Examination.of(new KubernetesBackendProvider(), address, Examination.NEAR_EXPIRY)
                        .findings())
                .anyMatch(finding -> finding.contains("expires soon. setting=client-certificate"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aPluginLogsInWithAClientCertificate() throws IOException {
        grant(KubernetesLaunchConfig.shippedRole().replace(ACCOUNT, "kind: User\n    name: test"));
        Map<String, String> status = Map.of(
                "clientCertificateData", Files.readString(certificate.certificate()),
                "clientKeyData", Files.readString(certificate.key()));
        Path output = Files.writeString(folder.resolve("output"), JsonWriter.string(Map.of("status", status)));
        Path config = Files.writeString(
                folder.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: k, user: u, namespace: %s}}]
                clusters: [{name: k, cluster: {server: "https://127.0.0.1:%d", certificate-authority: %s}}]
                users:
                - name: u
                  user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: cat, args: [%s]}}
                """.formatted(namespace, store.port(), certificate.certificate(), output));

        try (LeaseStore client = LeaseStore.of(KubernetesTestStore.request("kubernetes:?kubeconfig=" + config))) {
            awaitPermission(client);
            assertThat(client.put(new Put("lkey", null, "v", Set.of()), TIMEOUT))
                    .isPresent();
        }
    }

    @Test
    void aBatchReadDoesNotReportAnUnlabelledLeaseAsAbsent() {
        String lease = new LeaseLayout("", store.prefix())
                .put(new Put("lold", null, "v", Set.of()))
                .body();
        store.administer("POST", LEASES, lease.replace("locker.io/hash", "other"));

        try (LeaseStore client = store.connect(TimeSource.system())) {
            client.put(new Put("lnew", null, "v", Set.of()), TIMEOUT);

            assertThat(client.getAll(Set.of("lold", "lnew"), TIMEOUT)).containsOnlyKeys("lnew");
            assertThat(client.get("lold", TIMEOUT)).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "list", "watch", "create", "update", "delete"})
    void aMissingVerbIsNamed(String verb) {
        grant(KubernetesLaunchConfig.shippedRole().replaceFirst("(verbs: .*)" + verb, "$1other"));
        LeaseLayout layout = new LeaseLayout(namespace, "locker");
        ApiRequest request = switch (verb) {
            case "get" -> layout.get("f");
            case "list" -> layout.list('l', "", 1);
            case "watch" -> layout.watch("me", 1);
            case "delete" -> layout.delete("f", "uid/1");
            default -> layout.put(new Put("f", verb.equals("create") ? null : "uid/1", "v", Set.of()));
        };

        Await.until(
                "doctor misses just this verb",
                () -> examine(addressInOwnNamespace()).findings().stream()
                        .anyMatch(finding -> finding.contains("verbs=[" + verb + "]")));
        try (LeaseStore client = store.connect(TimeSource.system())) {
            assertThatThrownBy(() -> client.call(request, TIMEOUT))
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageContaining("verb=" + verb);
        }
    }

    @Test
    void aMissingNamespaceIsNamedAndNotCreated() {
        assertThatThrownBy(() -> Locker.open(addressInOwnNamespace(), PATIENT))
                .hasMessageContaining("check that the namespace exists")
                .hasMessageContaining("namespace=" + namespace);

        // A user who may write everywhere gets past the authorization.
        String create = new LeaseLayout(namespace, "locker")
                .put(new Put("f", null, "v", Set.of()))
                .body();
        ApiRequest request = new ApiRequest("create", LEASES.replace("/locks/", "/" + namespace + "/"), create);
        var answer = KubernetesLaunchConfig.administer(store.port(), "POST", request.path(), create);
        ApiResponse response = new ApiResponse(answer.status(), Node.ofJson(answer.body()), "", "");
        assertThatThrownBy(() -> new ApiErrors("", TimeSource.system()).check(request, response))
                .hasMessageContaining("The namespace does not exist");
    }

    @Test
    void theLeasesOfOtherProgramsAreNeitherListedNorChanged() {
        String taken = new LeaseLayout("", store.prefix()).name("lkey");
        String labels = "labels: {locker.io/prefix: " + store.prefix() + ", locker.io/kind: l}";
        String copy = ", annotations: {locker.io/key: lcopy, locker.io/value: v}";
        List<Node> theirs = List.of(
                store.administer("POST", LEASES, "metadata: {name: " + taken + "}"),
                store.administer("POST", LEASES, "metadata: {name: " + namespace + ", " + labels + copy + "}"));

        try (LeaseStore client = store.connect(TimeSource.system())) {
            assertThat(client.list("l", "", 10, TIMEOUT)).isEmpty();
            assertThat(client.put(new Put("lkey", null, "v", Set.of()), TIMEOUT))
                    .isEmpty();
            assertThat(client.put(new Put("lkey", "/", "v", Set.of()), TIMEOUT)).isEmpty();
            assertThat(client.delete("lkey", "/", TIMEOUT)).isFalse();
            assertThatThrownBy(() -> client.get("lkey", TIMEOUT)).hasMessageContaining("lease=" + taken);
        }

        for (Node lease : theirs) {
            assertThat(store.administer("GET", LEASES + "/" + lease.text("metadata", "name"), "")
                            .text("metadata", "resourceVersion"))
                    .isEqualTo(lease.text("metadata", "resourceVersion"));
        }
    }

    @Test
    void aListIsInOrderAcrossSeveralResponses() {
        grant(KubernetesLaunchConfig.shippedRole());
        List<String> keys =
                IntStream.range(1000, 1210).mapToObj(number -> "l" + number).toList();
        try (LeaseStore client =
                LeaseStore.of(KubernetesTestStore.request(addressInOwnNamespace(), TimeSource.system()))) {
            awaitPermission(client);
            keys.forEach(key -> client.put(new Put(key, null, "v", Set.of()), TIMEOUT));

            assertThat(client.list("l1", "l1001", 205, TIMEOUT))
                    .extracting(Item::key)
                    .isEqualTo(keys.subList(2, 207));
        }
    }

    @Test
    void doctorAndToolsLeaveAnUnusedNamespaceEmpty() {
        Examination examination = examine(store.address());

        assertThat(examination.findings()).isEmpty();
        assertThat(examination.isSetUp()).isFalse();
        assertThat(examination.checks(Status.SOUND))
                .contains(Check.CONNECTION, Check.VERSION, Check.RIGHTS, Check.WAKE_UPS, Check.CLOCK, Check.EXCLUSION);
        assertThatThrownBy(() -> new KubernetesBackendProvider()
                        .openExisting(KubernetesTestStore.request(store.address(), TimeSource.system())))
                .matches(NotSetUp::caused);
        assertThat(store.administer("GET", LEASES, "").list("items"))
                .noneMatch(lease -> lease.text("metadata", "name").startsWith(store.prefix()));
    }

    @Test
    @Plants(Question.SPACE)
    void doctorFindsAQuotaOfLeasesThatIsNearlyUsedUp() {
        grant("""
                kind: Role
                metadata: {name: all}
                rules: [{apiGroups: ["*"], resources: [leases, resourcequotas], verbs: ["*"]}]
                ---
                kind: RoleBinding
                metadata: {name: all}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: all}
                subjects:
                  - kind: ServiceAccount
                    name: locker-client
                """);
        String quotas = "/api/v1/namespaces/" + namespace + "/resourcequotas";
        String hard = "hard: {count/leases.coordination.k8s.io: 2000}";
        store.administer("POST", quotas, "metadata: {name: few}\nspec: {" + hard + "}");
        // The test's cluster has no controller that counts the Leases.
        String status = "metadata: {name: few}\nstatus: {" + hard + ", used: {count/leases.coordination.k8s.io: ";

        store.administer("PUT", quotas + "/few/status", status + "0}}");
        assertThat(awaitAnswer(addressInOwnNamespace(), Question.SPACE, Status.SOUND))
                .contains("limit=2000");

        store.administer("PUT", quotas + "/few/status", status + "1900}}");
        assertThat(awaitAnswer(addressInOwnNamespace(), Question.SPACE, Status.FINDING))
                .contains("resourceQuota=few");

        store.administer("PUT", quotas + "/few/status", status + "2000}}");
        Await.until(
                Await.EVENTUALLY,
                "the refusal names the quota",
                () -> String.valueOf(catchRuntimeException(() -> examine(addressInOwnNamespace())))
                        .contains("raise their count in its ResourceQuota"));
    }
}
