package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoCommandException;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bson.BsonDocument;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a call reports if it fails. The tests run in turn, because a server has only one setting of a fail point. */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("ci")
final class MongoFaultTest {
    private static final Duration TIMEOUT = MongoTestStore.TIMEOUT;
    private static final Put CREATE = new Put("l1", null, "first", Set.of());
    private static final Map<String, ?> RATE_LIMIT =
            Map.of("errorCode", 462, "errorLabels", List.of("SystemOverloadedError", "RetryableError"));

    /** More refusals than a driver's own retries would overcome. */
    private static final int REFUSALS = 3;

    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @AutoClose
    private final VersionedStore store =
            MongoTestStore.connect(place.address() + "&retryWrites=true&appName=" + place.name());

    @Test
    void aWriteOnABrokenConnectionHasAnUnknownOutcomeAndIsNotResent() {
        place.failNext(place.name(), "findAndModify", Map.of("closeConnection", true));

        assertThatThrownBy(() -> store.put(CREATE, TIMEOUT)).isInstanceOf(OutcomeUnknownException.class);

        assertThat(store.get("l1", TIMEOUT)).isEmpty();
    }

    @Test
    void aWriteWithoutAMajorityHasAnUnknownOutcome() {
        place.failNext(
                place.name(),
                "findAndModify",
                Map.of("writeConcernError", Map.of("code", 64, "errmsg", "waiting for replication timed out")));

        assertThatThrownBy(() -> store.put(CREATE, TIMEOUT)).isInstanceOf(OutcomeUnknownException.class);

        assertThat(store.get("l1", TIMEOUT)).isPresent();
    }

    @Test
    void aWriteThatAStepDownInterruptsHasAnUnknownOutcome() {
        place.failNext(place.name(), "findAndModify", Map.of("errorCode", 11_602));

        assertThatThrownBy(() -> store.put(CREATE, TIMEOUT)).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void aWriteThatASecondaryRefusesGoesToThePrimary() {
        place.failNext(place.name(), "findAndModify", Map.of("errorCode", 10_107));

        assertThat(store.put(CREATE, TIMEOUT)).isPresent();
    }

    @Test
    void aSingleCreationThatASecondaryRefusesGoesToThePrimary() {
        place.failNext(place.name(), "update", Map.of("errorCode", 10_107));

        assertThat(((BulkWriteStore) store).writeAll(List.of(MongoBulkWriteTest.creation("l1", 1)), TIMEOUT))
                .extracting(Result::outcome)
                .containsExactly(Outcome.WRITTEN);
    }

    /** The primary may have stepped down after some of the statements. */
    @Test
    void aBatchThatASecondaryRefusesHasAnUnknownOutcome() {
        List<Write> writes = List.of(MongoBulkWriteTest.creation("l1", 1), MongoBulkWriteTest.creation("l2", 1));
        place.failNext(place.name(), "update", Map.of("errorCode", 10_107));

        assertThatThrownBy(() -> ((BulkWriteStore) store).writeAll(writes, TIMEOUT))
                .isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void aReadWhoseConnectionBreaksIsRepeated() {
        String version = store.put(CREATE, TIMEOUT).orElseThrow();
        place.failNext(place.name(), "findAndModify", Map.of("closeConnection", true));

        assertThat(store.get("l1", TIMEOUT)).map(Item::version).contains(version);
    }

    @Test
    void aWriteThatFindsNoServerHasChangedNothing() {
        try (FaultProxy proxy = new FaultProxy(place.port());
                VersionedStore proxied = MongoTestStore.connect(place.addressThrough(proxy))) {
            proxied.suspend();
            proxy.freeze();

            assertThatThrownBy(() -> proxied.put(CREATE, Duration.ofMillis(200)))
                    .isInstanceOf(BackendUnavailableException.class);

            proxy.thaw();
            assertThat(proxied.put(CREATE, TIMEOUT)).isPresent();
        }
    }

    /** A suspension can close the client just after a login has succeeded. */
    @Test
    void aClientThatWasClosedAfterItsLoginIsReplaced() {
        OpenRequest request = MongoTestStore.request(place.address(), TIMEOUT);
        MongoAddress address = MongoAddress.of(request);
        MongoClient first = MongoClients.create(address.settings(null, null, TIMEOUT));
        Iterator<MongoClient> clients = List.of(first, place.console()).iterator();
        MongoConnection connection = new MongoConnection(password -> clients.next(), address.namespace(), request);
        try (VersionedStore replacing = MongoStore.open(connection, request, false)) {
            first.close();

            assertThat(replacing.get("l1", TIMEOUT)).isEmpty();
        }
    }

    /** Without a fail point, because MongoDB itself closes the connection instead of sending the code 303. */
    @ParameterizedTest
    @ValueSource(ints = {115, 303})
    void anUnsupportedCommandIsAPermanentFailure(int code) {
        MongoErrors errors = new MongoErrors(place.collection().getNamespace(), List.of(), password -> place.console());
        BsonDocument response = BsonDocument.parse("{ok: 0, code: " + code + "}");

        assertThat(errors.translate(new MongoCommandException(response, new ServerAddress())))
                .hasMessageContaining("DocumentDB or Cosmos DB")
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
    }

    @Test
    void aThrottledWriteIsRepeated() {
        place.failNext(place.name(), "findAndModify", Map.of("errorCode", 16_500));

        assertThat(store.put(CREATE, TIMEOUT)).isPresent();
    }

    @Test
    void aWriteThatTheRateLimiterRefusesIsRepeated() {
        place.failNext(REFUSALS, place.name(), "findAndModify", RATE_LIMIT);

        assertThat(store.put(CREATE, TIMEOUT)).isPresent();
    }

    @Test
    void anOverloadThatPerformedNoWriteIsRepeated() {
        List<String> labels = List.of("SystemOverloadedError", "NoWritesPerformed");
        place.failNext(place.name(), "findAndModify", Map.of("errorCode", 462, "errorLabels", labels));

        assertThat(store.put(CREATE, TIMEOUT)).isPresent();
    }

    @Test
    void aBatchThatTheRateLimiterRefusesIsRepeated() {
        List<Write> writes = List.of(MongoBulkWriteTest.creation("l1", 1), MongoBulkWriteTest.creation("l2", 1));
        place.failNext(REFUSALS, place.name(), "update", RATE_LIMIT);

        assertThat(((BulkWriteStore) store).writeAll(writes, TIMEOUT))
                .extracting(Result::outcome)
                .containsExactly(Outcome.WRITTEN, Outcome.WRITTEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SystemOverloadedError", "RetryableError", "RetryableWriteError"})
    void anOverloadWithoutBothLabelsLeavesAWriteUnknown(String label) {
        place.failNext(place.name(), "findAndModify", Map.of("errorCode", 462, "errorLabels", List.of(label)));

        assertThatThrownBy(() -> store.put(CREATE, TIMEOUT)).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void aReadIsRepeatedAfterAnyOverload() {
        Map<String, ?> overload = Map.of("errorCode", 433, "errorLabels", List.of("SystemOverloadedError"));
        place.failNext(REFUSALS, place.name(), "find", overload);

        assertThat(store.list("l", "", 1, TIMEOUT)).isEmpty();
    }

    /** Its caller could otherwise give up while the driver pauses, and would not know that nothing was written. */
    @Test
    void lockersOwnClientLeavesTheRetriesToLocker() {
        MongoAddress address = MongoAddress.of(MongoTestStore.request(place.address() + "&retryWrites=true", TIMEOUT));

        assertThat(address.settings(null, null, TIMEOUT).getRetryWrites()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ping", "listIndexes", "findAndModify"})
    void oneBrokenConnectionDoesNotFailTheOpening(String command) {
        place.failNext(place.name(), command, Map.of("closeConnection", true));

        MongoTestStore.open(place.address() + "&appName=" + place.name(), TIMEOUT)
                .close();

        assertThat(store.get("f", TIMEOUT)).isPresent();
    }
}
