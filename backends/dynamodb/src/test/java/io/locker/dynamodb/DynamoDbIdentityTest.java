package io.locker.dynamodb;

import static io.locker.dynamodb.ScriptedServer.respond;
import static io.locker.testkit.Await.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpHandler;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which identity signs the requests. Each test also has a later source that would work: a container's. */
@Isolated
@Tag("ci")
@DisabledIfEnvironmentVariable(named = "AWS_ACCESS_KEY_ID", matches = ".+")
final class DynamoDbIdentityTest {
    @AutoClose
    private final TemporaryProperties properties = new TemporaryProperties();

    @AutoClose
    private final ScriptedServer server = new ScriptedServer();

    @AutoClose
    private final ScriptedServer sts = new ScriptedServer();

    @AutoClose
    private final ScriptedServer container = new ScriptedServer();

    @TempDir
    private Path folder;

    @BeforeEach
    void useOnlyTheMocks() {
        properties.set("aws.disableEc2Metadata", true);
        properties.set("aws.region", "us-east-1");
        properties.set("aws.maxAttempts", 1);
        properties.set("aws.profile", "default");
        properties.set("aws.webIdentityTokenFile", "");
        properties.set("aws.configFile", folder.resolve("config"));
        properties.set("aws.sharedCredentialsFile", folder.resolve("keys"));
        properties.set("aws.endpointUrlSts", "http://127.0.0.1:" + sts.port());
        properties.set("aws.endpointUrl", "http://127.0.0.1:" + sts.port());
        properties.set("aws.containerServiceEndpoint", "http://127.0.0.1:" + container.port());
        properties.set("aws.containerCredentialsFullUri", "http://127.0.0.1:" + container.port());
        container.always(respond(200, """
                {"AccessKeyId": "CONTAINER", "SecretAccessKey": "dummy", "Expiration": "2999-01-01T00:00:00Z"}"""));
    }

    private VersionedStore open() {
        return DynamoDbStore.open(DynamoDbTestStore.request(server.address().replaceFirst("//[^@]*@", "//"), SOON));
    }

    private void useWebIdentity() throws IOException {
        properties.set("aws.roleArn", "arn:aws:iam::000000000000:role/job");
        properties.set("aws.webIdentityTokenFile", Files.writeString(folder.resolve("token"), "first"));
    }

    private static HttpHandler role(String key) {
        return role("AssumeRoleWithWebIdentity", key);
    }

    private static HttpHandler role(String action, String key) {
        return respond(200, """
                <%2$sResponse><%2$sResult><Credentials>
                <AccessKeyId>%1$s</AccessKeyId><SecretAccessKey>dummy</SecretAccessKey>
                <SessionToken>dummy</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
                </Credentials></%2$sResult></%2$sResponse>
                """.formatted(key, action));
    }

    private Stream<String> signers(String operation) {
        return server.requests(operation).stream()
                .map(request -> request.authorization().replaceFirst(".*Credential=(\\w+).*", "$1"));
    }

    private void assertNothingIsSigned(String source, boolean mayPass) {
        assertThatThrownBy(this::open)
                .hasMessageContaining("source=" + source)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).as("%s", e).isEqualTo(mayPass));
        assertThat(signers("DescribeTable")).isEmpty();
    }

    @Test
    void aWebIdentitySignsTheRequests() throws IOException {
        useWebIdentity();
        sts.next(role("POD"));

        open().close();

        assertThat(signers("DescribeTable")).containsExactly("POD");
    }

    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, false",
        "400, ExpiredTokenException, false",
        "400, Throttling, true",
        "400, IDPCommunicationError, true",
        "500, InternalFailure, true"
    })
    void aFailingWebIdentityDoesNotFallBackToAnother(int status, String code, boolean mayPass) throws IOException {
        useWebIdentity();
        sts.always(respond(status, "<ErrorResponse><Error><Code>" + code + "</Code></Error></ErrorResponse>"));

        assertNothingIsSigned("web-identity", mayPass);
    }

    @Test
    void aMissingWebIdentityTokenDoesNotFallBackToOtherCredentials() throws IOException {
        useWebIdentity();
        Files.delete(folder.resolve("token"));

        assertNothingIsSigned("web-identity", false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[other]",
                "[job]\naws_access_key_id=HALF",
                "[job]\nrole_arn=a\nsource_profile=missing",
                "[job]\nrole_arn=a\nsource_profile=job",
                "[job]\nsso_account_id=1"
            })
    void aMissingOrIncompleteProfileDoesNotFallBackToAnother(String keys) throws IOException {
        properties.set("aws.profile", "job");
        Files.writeString(folder.resolve("keys"), keys);

        assertNothingIsSigned("profile:job", false);
    }

    @Test
    void anAccessKeyWithoutASecretDoesNotFallBackToOtherCredentials() {
        properties.set("aws.accessKeyId", "HALF");

        assertNothingIsSigned("system-properties", false);
    }

    @Test
    void aProfileWithoutCredentialsIsSkipped() throws IOException {
        Files.writeString(folder.resolve("config"), "[default]\nregion=us-east-1");

        open().close();

        assertThat(signers("DescribeTable")).containsExactly("CONTAINER");
    }

    @Test
    void anExpiredSessionIsRenewedWithTheCurrentTokenAndFailsNoCall() throws IOException {
        useWebIdentity();
        sts.next(role("OLD"), role("NEW"));
        try (VersionedStore store = open()) {
            Files.writeString(folder.resolve("token"), "second");
            server.next(ScriptedServer.error(400, "ExpiredTokenException"));

            assertThat(store.delete("la", "1", SOON)).isTrue();
        }

        assertThat(signers("DeleteItem")).containsExactly("OLD", "NEW");
        assertThat(sts.requests("").get(1).body()).contains("WebIdentityToken=second");
    }

    /** The Nth run of the process first runs the given line, and then returns the key {@code KN}. */
    private void useProcess(String line) throws IOException {
        Path script = Files.writeString(folder.resolve("login"), """
                cd "$(dirname "$0")"
                echo run >> runs
                run=$(grep -c . runs)
                %s
                echo '{"Version": 1, "AccessKeyId": "K'$run'", "SecretAccessKey": "dummy"}'
                """.formatted(line));
        Files.writeString(folder.resolve("config"), "[default]\ncredential_process=sh '" + script + "'");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aProcessMayTakeLongerThanARequest() throws IOException {
        useProcess("sleep 0.3");
        OpenRequest request =
                DynamoDbTestStore.request(server.address().replaceFirst("//[^@]*@", "//"), Duration.ofMillis(20));

        DynamoDbConnection connection = DynamoDbConnection.create(DynamoDbAddress.of(request), request, Map.of());

        assertThat(connection.credentials().await(Duration.ZERO).orElseThrow().accessKeyId())
                .isEqualTo("K1");
        connection.close().run();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "255, true", "127, false"})
    @DisabledOnOs(OS.WINDOWS)
    void aFailedProcessIsAnOutageUnlessItsProgramIsMissing(int exitCode, boolean mayPass) throws IOException {
        useProcess("echo status 503 >&2; exit " + exitCode);

        assertNothingIsSigned("profile:default", mayPass);
        assertThatThrownBy(this::open).hasMessageEndingWith("status 503");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anOutageOfTheStoreDoesNotRunTheProcessAgain() throws IOException {
        useProcess("");
        server.always(ScriptedServer.DISCONNECT);
        assertThatThrownBy(this::open).isInstanceOf(BackendUnavailableException.class);
        server.always(ScriptedServer.table(""));

        open().close();

        assertThat(signers("DescribeTable")).containsOnly("K1");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aSlowRenewalIsNamedAndServesALaterCall() throws IOException {
        useProcess("until [ $run = 1 ] || [ -e go ] || [ ! -e runs ]; do sleep 0.05; done");
        try (VersionedStore store = open()) {
            server.next(ScriptedServer.error(400, "ExpiredTokenException"));
            Await.until(
                    "a call blames the source",
                    () -> String.valueOf(catchRuntimeException(() -> store.get("la", Duration.ofMillis(500))))
                            .endsWith("did not respond in time. source=profile:default"));
            Files.createFile(folder.resolve("go"));

            assertThat(store.delete("la", "1", SOON)).isTrue();
        }
        assertThat(signers("DeleteItem")).containsExactly("K2");
    }

    @ParameterizedTest
    @CsvSource({"config, UTF-8", "keys, UTF-8"})
    void profilesMayHaveAByteOrderMark(String file, Charset charset) throws IOException {
        Files.writeString(
                folder.resolve(file),
                "\ufeff[default]\r\naws_access_key_id=OWN\r\naws_secret_access_key=dummy\r\n",
                charset);

        open().close();
        DynamoDbStore.open(DynamoDbTestStore.request(server.address(), SOON)).close();

        assertThat(signers("DescribeTable")).hasSize(2).startsWith("OWN");
        assertThat(System.getProperty("aws.configFile"))
                .isEqualTo(folder.resolve("config").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[default", "[default]\nsecret", "\ufeffsecret"})
    void anUnusableFileOfProfilesIsNamed(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("config"), text);

        assertThatThrownBy(this::open).hasMessageContaining("file=" + file).hasMessageNotContaining("secret");
    }

    /** The SDK's own client would now ask the global endpoint, so the mock is also the proxy for all other hosts. */
    private void openWithoutARegionOfTheProcess(String region) {
        assumeTrue(System.getenv("AWS_REGION") == null);
        System.clearProperty("aws.region");
        for (String scheme : List.of("http", "https")) {
            properties.set(scheme + ".proxyHost", "127.0.0.1");
            properties.set(scheme + ".proxyPort", sts.port());
        }
        properties.set("http.nonProxyHosts", "127.0.0.1");
        String address = "dynamodb://locks?region=" + region + "&endpoint=http://127.0.0.1:" + server.port();
        DynamoDbStore.open(DynamoDbTestStore.request(address, SOON)).close();
    }

    @ParameterizedTest
    @CsvSource({
        "eu-west-3, source_profile=key, '', OWN/.*/aws-global",
        "eu-west-3, source_profile=key, region=eu-north-1, OWN/.*/eu-north-1",
        "cn-north-1, source_profile=key, '', OWN/.*/cn-north-1",
        "us-gov-west-1, source_profile=pod, '', POD/.*/us-gov-west-1",
        "cn-north-1, credential_source=EcsContainer, '', CONTAINER/.*/cn-north-1"
    })
    void aRoleNeedsNoRegionOfTheProcess(String region, String source, String more, String scope) throws IOException {
        Files.writeString(folder.resolve("config"), """
                \ufeff[default]
                role_arn=job
                external_id=shop
                %s
                %s
                [profile key]
                aws_access_key_id=OWN
                aws_secret_access_key=dummy
                [profile pod]
                role_arn=pod
                web_identity_token_file=%s
                """.formatted(
                        source, more, Files.writeString(folder.resolve("token"), "first")));
        sts.always(call -> (call.getRequestHeaders().containsKey("Authorization")
                        ? role("AssumeRole", "JOB")
                        : role("POD"))
                .handle(call));

        openWithoutARegionOfTheProcess(region);

        assertThat(signers("DescribeTable")).containsExactly("JOB");
        assertThat(sts.requests("")).last().satisfies(request -> {
            assertThat(request.authorization()).containsPattern(scope + "/sts/");
            assertThat(request.body()).contains("RoleArn=job", "ExternalId=shop");
        });
    }

    @Test
    void aWebIdentityNeedsNoRegionOfTheProcess() throws IOException {
        useWebIdentity();
        sts.next(role("POD"));

        openWithoutARegionOfTheProcess("eu-west-3");

        assertThat(signers("DescribeTable")).containsExactly("POD");
    }
}
