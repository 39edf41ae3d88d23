package io.locker.dynamodb;

import static io.locker.dynamodb.DynamoDbTestStore.request;
import static io.locker.dynamodb.ScriptedServer.error;
import static io.locker.dynamodb.ScriptedServer.table;
import static io.locker.testkit.Await.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Status;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Addresses, the checks of the table, and {@code locker doctor}. */
@Tag("ci")
final class DynamoDbBackendProviderTest extends HealthContract {
    private static final String REPLICAS = "\"Replicas\": [{\"RegionName\": \"eu-west-1\"}],";
    private static final String STREAM = "\"StreamSpecification\": {\"StreamViewType\": \"NEW_AND_OLD_IMAGES\"},";

    private final DynamoDbBackendProvider provider = new DynamoDbBackendProvider();
    private final ScriptedServer server = new ScriptedServer();

    @AfterEach
    void close() {
        server.close();
    }

    private void assertRefused(String address, String sentence) {
        assertThatThrownBy(() -> provider.open(request(address, SOON)))
                .hasMessageContaining(sentence)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
    }

    /** Only parses, so no client is built. */
    @ParameterizedTest
    @CsvSource({
        "dynamodb:locks?region=r1, must name a table",
        "dynamodb://id:secret@locks, must name a region",
        "dynamodb://id:secret@127.0.0.1:8000?region=r1, in the parameter endpoint",
        "dynamodb://locks/a/b?region=r1, The namespace must",
        "dynamodb://id@locks?region=r1, user:password",
        "dynamodb://locks?region=r1&endpoint=127.0.0.1:8000, must have the form https://",
        "dynamodb://locks?region=r1&endpoint=http://127.0.0.1:80000, must have the form https://",
        "dynamodb://locks?region=r1&endpoint=http://127.0.0.1&ca=/ca.pem, requires an https://",
        "dynamodb://locks?regoin=r1, region"
    })
    void anInvalidAddressIsExplainedWithoutItsSecret(String address, String sentence) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DynamoDbAddress.of(request(address, SOON)))
                .withMessageContaining(sentence)
                .withMessageNotContaining("secret");
    }

    @Test
    void aSecretKeyMayContainSlashesAndPlusSigns() {
        DynamoDbAddress address = DynamoDbAddress.of(request("dynamodb://id:a/b+c@Locks/?region=r1", SOON));

        assertThat(address.options()).hasToString("table=Locks namespace=locker");
        assertThat(address.login().password().orElseThrow().read()).isEqualTo("a/b+c");
        assertThat(address.toString()).doesNotContain("b+c");
    }

    @Test
    void aMissingTableIsExplainedAndNotCreated() {
        server.always(error(400, "ResourceNotFoundException"));

        assertRefused(server.address(), "The table does not exist; check the region");
        assertThat(server.requests("CreateTable")).isEmpty();
    }

    @Test
    void aTableWithOtherKeysIsRefused() {
        server.next(ScriptedServer.respond(200, """
                {"Table": {"KeySchema": [{"AttributeName": "_id", "KeyType": "HASH"}]}}"""));

        assertRefused(server.address(), "keys=[HASH:_id]");
    }

    @Test
    void aPolicyThatHidesTheTableIsRefused() {
        server.next(error(400, "AccessDeniedException"));

        assertRefused(server.address(), "IAM policy");
    }

    @ParameterizedTest
    @ValueSource(strings = {REPLICAS, REPLICAS + "\"MultiRegionConsistency\": \"EVENTUAL\",", STREAM})
    void aGlobalTableWithRegionalConditionsIsRefused(String fields) {
        server.next(table(fields));

        assertRefused(server.address(), "checks conditions only within each region");
        assertThat(server.requests("PutItem")).isEmpty();
    }

    @Test
    void aTableWithAStreamMustBeKnownNotToBeGlobal() {
        server.next(table(STREAM), error(400, "AccessDeniedException"));
        assertRefused(server.address(), "IAM policy");

        server.next(table(STREAM), error(400, "GlobalTableNotFoundException"));
        DynamoDbStore.open(request(server.address(), SOON)).close();
        assertThat(server.requests("DescribeGlobalTable")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"0, SOUND", "5, FINDING", "100, SOUND"})
    void theCapacityOfAStronglyConsistentGlobalTableIsChecked(int units, Status expected) {
        server.next(table(REPLICAS + """
                "MultiRegionConsistency": "STRONG",
                "ProvisionedThroughput": {"ReadCapacityUnits": %d, "WriteCapacityUnits": %<d},
                """.formatted(units)));
        Checkup checkup = new Checkup(Clock.systemUTC());

        try (DynamoDbStore store = DynamoDbStore.open(request(server.address(), SOON))) {
            store.description().examine(checkup);
        }

        assertThat(new Examination(checkup.results(), true).checks(expected)).contains(Check.CAPACITY);
    }

    @ParameterizedTest
    @CsvSource({
        "-1, -1, version, -1, SOUND",
        "100, 100, version, 100, SOUND",
        "5, 100, other, 0, FINDING",
        "100, 5, other, 0, FINDING",
        "-1, -1, version, 5, FINDING",
        "-1, -1, other, 5, SOUND"
    })
    void maximumsOnDemandAndIndexesLimitTheCapacity(int reads, int writes, String key, int ofIndex, Status expected) {
        server.next(table("""
                "OnDemandThroughput": {"MaxReadRequestUnits": %d, "MaxWriteRequestUnits": %d},
                "GlobalSecondaryIndexes": [{"IndexName": "by",
                  "KeySchema": [{"AttributeName": "%s", "KeyType": "HASH"}],
                  "OnDemandThroughput": {"MaxWriteRequestUnits": %d}}],
                """.formatted(reads, writes, key, ofIndex)));
        Checkup checkup = new Checkup(Clock.systemUTC());

        try (DynamoDbStore store = DynamoDbStore.open(request(server.address(), SOON))) {
            store.description().examine(checkup);
        }

        assertThat(new Examination(checkup.results(), true).checks(expected)).contains(Check.CAPACITY);
    }

    @Test
    void theServersCertificateMustBeTrustedAndMatchItsHost(@TempDir Path folder) {
        TestCertificate certificate = TestCertificate.make(folder, "san=ip:127.0.0.1");
        TlsOptions files = new TlsOptions(null, certificate.certificate(), certificate.key());
        try (ScriptedServer secure = new ScriptedServer(files.load().context())) {
            String untrusted = secure.address().replace("http:", "https:");
            String trusted = untrusted + "&ca=" + certificate.certificate();

            DynamoDbStore.open(request(trusted, SOON)).close();
            assertRefused(untrusted, "certification path");
            assertRefused(trusted.replace("127.0.0.1", "localhost"), "localhost");
            assertThat(secure.requests("DescribeTable")).hasSize(1);
        }
    }

    @Test
    void inspectingAndExaminingLeaveNothingBehind() {
        DynamoDbTestStore place = new DynamoDbTestStore();

        assertThatThrownBy(() -> provider.openExisting(request(place.address(), SOON)))
                .matches(NotSetUp::caused);
        Examination examination = examine(place.address());

        assertThat(examination.findings()).isEmpty();
        assertThat(examination.checks(Status.SOUND))
                .contains(Check.CONNECTION, Check.RIGHTS, Check.CAPACITY, Check.CLOCK, Check.EXCLUSION);
        assertThat(examination.results()).anyMatch(result -> result.detail().endsWith(" encrypted=false"));
        assertThat(Examination.of(provider, place.address(), Duration.ofHours(1))
                        .checks(Status.FINDING))
                .containsExactly(Check.CLOCK);
        assertThat(place.keys("f", "l", "s")).isEmpty();
    }

    @Test
    void anApplicationsClientSharesLocksWithAnAddress() {
        DynamoDbTestStore place = new DynamoDbTestStore();
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofMinutes(2)).withRequestTimeout(SOON);
        DynamoDbOptions table = DynamoDbOptions.of(DynaliteLaunchConfig.TABLE).withNamespace(place.namespace());
        try (DynamoDbClient client =
                        DynamoDbTestStore.applicationClient(place.port()).build();
                Locker own = Locker.using(table.open(client, SOON), options);
                Locker other = Locker.open(place.address(), options)) {
            Hold first = own.lock("a").tryAcquire().orElseThrow();
            assertThat(other.lock("a").tryAcquire()).isEmpty();
            first.close();
            assertThat(other.lock("a").tryAcquire().orElseThrow().token()).isGreaterThan(first.token());
        }
    }
}
