package io.locker.dynamodb;

import static io.locker.dynamodb.ScriptedServer.respond;
import static io.locker.testkit.Await.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.VersionedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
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
        return respond(200, """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>%s</AccessKeyId><SecretAccessKey>dummy</SecretAccessKey>
                <SessionToken>dummy</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """.formatted(key));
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
}
