package io.locker.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The logins that need further parts of the AWS SDK. One mock stands in for all services, and has no table. */
@Tag("ci")
final class DynamoDbLoginTest extends CommandTest {
    private static final String ROLE = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>POD</AccessKeyId><SecretAccessKey>dummy</SecretAccessKey>
            <SessionToken>dummy</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";
    private static final String SSO_ROLE = """
            {"roleCredentials": {"accessKeyId": "SSO", "secretAccessKey": "dummy", "sessionToken": "dummy",
             "expiration": 9999999999999}}""";

    private final Set<String> signers = ConcurrentHashMap.newKeySet();
    private HttpServer aws;

    @BeforeEach
    void startMock() throws IOException {
        aws = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        aws.createContext("/token", call -> respond(call, 200, "{\"accessToken\": \"renewed\", \"expiresIn\": 3600}"));
        aws.createContext("/federation", call -> {
            boolean valid = "renewed".equals(call.getRequestHeaders().getFirst("x-amz-sso_bearer_token"));
            respond(call, valid ? 200 : 401, SSO_ROLE);
        });
        aws.createContext("/", call -> {
            String signature = call.getRequestHeaders().getFirst("Authorization");
            if (signature == null) {
                respond(call, 200, ROLE);
            } else {
                signers.add(signature.replaceFirst(".*Credential=(\\w+).*", "$1"));
                respond(call, 400, "{\"__type\": \"ResourceNotFoundException\"}");
            }
        });
        aws.start();
    }

    @AfterEach
    void stopMock() {
        aws.stop(0);
    }

    private static void respond(HttpExchange call, int status, String text) throws IOException {
        call.sendResponseHeaders(status, text.length());
        call.getResponseBody().write(text.getBytes(UTF_8));
        call.close();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(file(name), text).toString();
    }

    /** Runs a job beside a default profile with a key, and returns its errors. No host name can be resolved. */
    private String runWith(Map<String, String> login) throws IOException {
        String url = "http://127.0.0.1:" + aws.getAddress().getPort();
        Map<String, String> variables = new HashMap<>(login);
        variables.putAll(WITHOUT_CACHE);
        variables.put("HOME", directory.toString());
        variables.put("AWS_REGION", "us-east-1");
        variables.put("AWS_ENDPOINT_URL", url);
        variables.put(
                "AWS_SHARED_CREDENTIALS_FILE",
                write("keys", "[default]\naws_access_key_id=OTHER\naws_secret_access_key=dummy"));
        variables.put("LOCKER_AT", "dynamodb://locks?region=us-east-1&endpoint=" + url);
        variables.put("LOCKER_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + write("hosts", "127.0.0.1 localhost"));
        List<String> command = new ArrayList<>(Installation.shared().command());
        command.addAll(List.of("run", "job", "--", "true"));
        TestProcess job = start(command, variables, Redirect.PIPE);
        assertThat(job.exitCode()).isNotZero();
        return job.err();
    }

    private Map<String, String> ssoProfile() throws IOException {
        return Map.of("AWS_PROFILE", "job", "AWS_CONFIG_FILE", write("config", """
                \ufeff[profile job]
                sso_session=office
                sso_account_id=000000000000
                sso_role_name=job
                [sso-session office]
                sso_region=us-east-1
                sso_start_url=https://127.0.0.1/start
                """));
    }

    @Test
    void aJobUsesTheWebIdentityOfItsPod() throws IOException {
        Map<String, String> pod = Map.of(
                "AWS_ROLE_ARN",
                "arn:aws:iam::000000000000:role/job",
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                write("token", "dummy"));

        assertThat(runWith(pod)).contains("The table does not exist");
        assertThat(signers).containsExactly("POD");
    }

    @Test
    void aJobRenewsTheTokenOfItsSsoProfile() throws Exception {
        Files.createDirectories(file(".aws/sso/cache"));
        String session =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest("office".getBytes(UTF_8)));
        Files.writeString(file(".aws/sso/cache/" + session + ".json"), """
                {"accessToken": "old", "expiresAt": "2020-01-01T00:00:00Z", "refreshToken": "dummy",
                 "region": "us-east-1", "startUrl": "https://127.0.0.1/start",
                 "clientId": "dummy", "clientSecret": "dummy", "registrationExpiresAt": "2999-01-01T00:00:00Z"}""");

        assertThat(runWith(ssoProfile())).contains("The table does not exist");
        assertThat(signers).containsExactly("SSO");
    }

    @Test
    void aJobWhoseUserIsNotLoggedInSaysSoAndSignsNothing() throws IOException {
        assertThat(runWith(ssoProfile())).contains("log in again", "source=profile:job");
        assertThat(signers).isEmpty();
    }
}
