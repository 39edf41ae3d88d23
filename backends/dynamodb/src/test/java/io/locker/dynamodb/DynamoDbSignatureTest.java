package io.locker.dynamodb;

import static io.locker.dynamodb.DynamoDbTestStore.applicationClient;
import static io.locker.dynamodb.DynamoDbTestStore.request;
import static io.locker.testkit.Await.EVENTUALLY;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.locker.api.FencingToken;
import io.locker.dynamodb.guard.DynamoDbGuard;
import io.locker.guards.Offer;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** What the store and the guard do when DynamoDB refuses a signature. */
final class DynamoDbSignatureTest {
    private static final String INVALID = "InvalidSignatureException";
    private static final Offer OFFER = new Offer("a", new FencingToken(2_000));

    private static VersionedStore open(SkewedServer server) {
        return DynamoDbStore.open(request(DynaliteLaunchConfig.address(server.port(), "locks"), EVENTUALLY));
    }

    /** Returns the failure of a call with a session token, which the server refuses with the given text. */
    private static RuntimeException refusalWith(String reason) {
        try (ScriptedServer server = new ScriptedServer();
                DynamoDbClient client = applicationClient(server.port())
                        .credentialsProvider(StaticCredentialsProvider.create(
                                AwsSessionCredentials.create("dummy", "dummy", "secret.token")))
                        .build()) {
            server.always(ScriptedServer.respond(
                    400, "{\"__type\": \"com.amazon.coral.service#%s\", \"message\": %s}".formatted(INVALID, reason)));
            return catchRuntimeException(
                    () -> DynamoDbGuard.of(client, EVENTUALLY).show(OFFER, "orders", Map.of()));
        }
    }

    @ParameterizedTest
    @CsvSource({INVALID + ", 20", INVALID + ", -20", "RequestExpired, 1440"})
    void aClientWithAWrongClockOpensAndSurvivesAJump(String code, int minutes) throws IOException {
        AtomicInteger ahead = new AtomicInteger(minutes);
        try (SkewedServer server = new SkewedServer(code, () -> Duration.ofMinutes(ahead.get()));
                VersionedStore store = open(server)) {
            assertThat(store.get("la", EVENTUALLY)).isEmpty();
            assertThat(server.refused()).isOne();

            ahead.set(0);

            assertThat(store.put(new Put("la", null, "value", Set.of()), EVENTUALLY))
                    .isPresent();
            assertThat(server.refused()).isEqualTo(2);
            assertThat(server.accepted()).isEqualTo(3);
        }
    }

    @Test
    void aGuardWithAWrongClockWritesOnce() throws IOException {
        try (SkewedServer server = new SkewedServer(INVALID, () -> Duration.ofHours(1));
                DynamoDbClient client = applicationClient(server.port()).build()) {
            DynamoDbGuard.of(client, EVENTUALLY).show(OFFER, "orders", Map.of());

            assertThat(server.accepted()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {INVALID, "RequestExpired"})
    void aTimeThatIsRefusedAgainIsBlamedOnTheClock(String code) throws IOException {
        AtomicInteger hours = new AtomicInteger();
        try (SkewedServer server = new SkewedServer(code, () -> Duration.ofHours(hours.incrementAndGet()))) {
            assertThatThrownBy(() -> open(server).close())
                    .hasMessageContainingAll("clock", "detail=Out of time.")
                    .hasMessageNotContaining("credentials");
            assertThat(server.refused()).isEqualTo(2);
        }
    }

    @Test
    void anUnknownKeyIsNotBlamedOnAWrongClock() throws IOException {
        try (SkewedServer server = new SkewedServer("UnrecognizedClientException", () -> Duration.ofHours(1))) {
            assertThatThrownBy(() -> open(server).close()).hasMessageContaining("refused the credentials");
            assertThat(server.refused()).isOne();
        }
    }

    /** A proxy can replace the header {@code Date} with its own. */
    @ParameterizedTest
    @ValueSource(strings = {"Signature expired: 20260101T000000Z", "Signature not yet current: 20260101T000000Z"})
    void theServersReasonAloneRevealsAWrongClock(String reason) {
        assertThat(refusalWith('"' + reason + '"'))
                .hasMessageContaining("clock")
                .hasMessageEndingWith(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "It does not match.\\n\\nIt should have been\\nsecret" | It does not match.
            "The token secret.token is invalid."                  | The token *** is invalid.
            "Too many slashes in secret/0123456789+abcdefgh."     | Too many slashes in ***.
            null                                                  | ''
            """)
    void aRefusalKeepsTheServersReasonButNoSecret(String reason, String shown) {
        RuntimeException refusal = refusalWith(reason);

        assertThat(refusal).is(REFUSED_LOGIN).hasMessageContaining("refused the credentials");
        assertThat(refusal).hasMessageEndingWith("detail=" + shown).rootCause().hasMessageNotContaining("secret");
    }
}
