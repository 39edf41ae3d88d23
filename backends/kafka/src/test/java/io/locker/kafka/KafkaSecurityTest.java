package io.locker.kafka;

import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.spi.BackendUri;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a broker with TLS and passwords, whose users have only explicitly granted permissions. */
@Timeout(180)
@Tag("slow")
final class KafkaSecurityTest {
    private static final String SECRET = "treasure";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    @TempDir
    private static Path folder;

    private static TestServer broker;
    private static Path trusted;
    private static Path key;
    private static Path keys;

    @BeforeAll
    static void start() throws Exception {
        TestCertificate made = TestCertificate.make(folder, "san=ip:127.0.0.1");
        trusted = made.certificate();
        key = made.key();
        keys = folder.resolve("broker.pem");
        Files.writeString(keys, Files.readString(made.key()) + Files.readString(trusted));
        broker = TestServers.own(KafkaLaunchConfig.PLAIN.with(
                "security.inter.broker.protocol=SASL_SSL",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
                "listener.name.sasl_ssl.ssl.client.auth=required",
                "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config="
                        + "org.apache.kafka.common.security.scram.ScramLoginModule required;",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + LOGIN
                        + " username=admin password=admin user_admin=admin user_locker=" + SECRET
                        + " user_nobody=nothing;",
                "ssl.keystore.location=" + keys,
                "ssl.keystore.type=PEM",
                "ssl.truststore.location=" + trusted,
                "ssl.truststore.type=PEM",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:admin;User:ANONYMOUS"));
        allow();
    }

    @AfterAll
    static void stop() {
        if (broker != null) {
            broker.close();
        }
    }

    /** Grants the permissions that the documentation of this backend lists. */
    private static void allow() throws Exception {
        Map<String, Object> settings =
                new HashMap<>(KafkaAddress.of(BackendUri.parse(address("admin", "admin", "locker")))
                        .access()
                        .settings());
        settings.put("bootstrap.servers", "127.0.0.1:" + broker.port());
        try (Admin admin = Admin.create(settings)) {
            List<AclBinding> bindings = Stream.of(
                            AclOperation.CREATE,
                            AclOperation.DESCRIBE,
                            AclOperation.DESCRIBE_CONFIGS,
                            AclOperation.READ,
                            AclOperation.WRITE,
                            AclOperation.DELETE)
                    .map(operation -> new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "locker", PatternType.PREFIXED),
                            new AccessControlEntry("User:locker", "*", operation, AclPermissionType.ALLOW)))
                    .toList();
            ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("locker", scram, SECRET)))
                    .all()
                    .get();
            admin.createAcls(bindings).all().get();
        }
    }

    private static String address(String user, String password, String topic) {
        return "kafka://127.0.0.1:" + broker.port() + '/' + topic + "?replication=1&partitions=1&keep=0s"
                + "&security.protocol=SASL_SSL&sasl.mechanism=PLAIN&ssl.truststore.type=PEM&ssl.truststore.location="
                + trusted + "&ssl.keystore.type=PEM&ssl.keystore.location=" + keys + "&sasl.jaas.config="
                + URLEncoder.encode(LOGIN + " username=" + user + " password=" + password + ";", StandardCharsets.UTF_8)
                        .replace("+", "%20");
    }

    private static Locker open(String address) {
        return Locker.open(address, LockerOptions.defaults().withRequestTimeout(Duration.ofSeconds(3)));
    }

    private static String withPemFiles(String host, String mechanism) {
        return "kafka://locker@" + host + ":" + broker.port() + "/locker?replication=1&partitions=1&keep=0s"
                + "&sasl.mechanism=" + mechanism + "&ca=" + trusted + "&cert=" + trusted + "&key=" + key;
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void aSupplierAndPemFilesReplaceKafkasOwnSettings(String mechanism) throws Exception {
        try (Locker locker = Locker.open(withPemFiles("127.0.0.1", mechanism), LockerOptions.defaults(), () -> SECRET);
                Hold hold = locker.lock(mechanism).acquire()) {
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aKafkaClientUsesTheCurrentPasswordForEachConnection() throws Exception {
        Path file = Files.writeString(folder.resolve("password"), "expired");
        BackendUri uri = BackendUri.parse(withPemFiles("127.0.0.1", "PLAIN") + "&passwordFile=" + file);
        Map<String, Object> settings =
                new HashMap<>(KafkaAddress.of(uri).access().settings());
        settings.put("bootstrap.servers", "127.0.0.1:" + broker.port());
        Files.writeString(file, SECRET);

        try (Admin admin = Admin.create(settings)) {
            assertThat(admin.describeCluster().nodes().get()).hasSize(1);
        }
    }

    @Test
    void pemFilesDoNotTurnOffTheCheckOfTheHostName() {
        assertThatThrownBy(() -> Locker.open(withPemFiles("localhost", "PLAIN"), LockerOptions.defaults(), () -> SECRET)
                        .close())
                .hasMessageStartingWith("The TLS handshake with Kafka failed")
                .hasMessageContaining("matching localhost");
    }

    @Test
    void theDocumentedPermissionsAreEnoughForLocks() throws Exception {
        try (Locker locker = open(address("locker", SECRET, "locker"));
                Hold hold = locker.lock("a").acquire()) {
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void thePasswordMayComeFromAFile() throws Exception {
        String whole = address("locker", SECRET, "locker");
        Path file = folder.resolve("client.properties");
        Files.writeString(file, "sasl.jaas.config=" + LOGIN + " username=locker password=" + SECRET + ";\n");

        String withFile = whole.substring(0, whole.indexOf("&sasl.jaas.config=")) + "&config=" + file;
        try (Locker locker = open(withFile);
                Hold hold = locker.lock("b").acquire()) {
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aWrongPasswordIsReportedAndNotPrinted() {
        assertThatThrownBy(() -> open(address("locker", "mistaken", "locker")).close())
                .is(REFUSED_LOGIN)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith("Authentication with Kafka failed; check the user name")
                .satisfies(e -> assertThat(StackTraceText.all(e)).doesNotContain("mistaken"));
    }

    @Test
    void aMissingPermissionIsReported() {
        assertThatThrownBy(() -> open(address("nobody", "nothing", "locker")).close())
                .isNot(REFUSED_LOGIN)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith("This Kafka user lacks a permission that Locker needs");
    }

    @Test
    void aBrokerThatIsNotTrustedIsRefused() {
        String untrusting = address("locker", SECRET, "locker").replaceAll("&ssl[^&]*", "");

        assertThatThrownBy(() -> open(untrusting).close())
                .isNot(REFUSED_LOGIN)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith("The TLS handshake with Kafka failed")
                .hasMessageContaining("certification path");
    }

    @Test
    void aClientWithoutTlsGetsAnErrorWithinTheTimeout() {
        String plain = "kafka://127.0.0.1:" + broker.port() + "/locker";

        assertThatThrownBy(() -> open(plain).close())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith("Kafka cannot be reached");
    }
}
