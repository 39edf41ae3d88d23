package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.Collation;
import com.mongodb.client.model.CollationStrength;
import com.mongodb.client.model.CreateCollectionOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.setup.NotSetUp;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class MongoBackendTest {
    private static final Duration TIMEOUT = MongoTestStore.TIMEOUT;

    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @Test
    void aLockPassesToAWaiter() throws Exception {
        MongoTestStore.takeTurns(place.address());
    }

    @Test
    void anSrvAddressLeadsToTheReplicaSet() throws Exception {
        int port = place.port();

        MongoTestStore.takeTurns("mongodb+srv://p" + port + ".locks.test/tests?tls=false&collection=" + place.name());

        assertThat(LoopbackDns.QUERIES).contains("SRV _mongodb._tcp.p" + port + ".locks.test");
        assertThat(place.exists()).isTrue();
    }

    @Test
    void anUnknownSrvNameIsAnOutage() {
        assertThatThrownBy(() -> MongoTestStore.open("mongodb+srv://missing.locks.test", TIMEOUT))
                .hasMessageContaining("missing.locks.test")
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isTrue());
    }

    @Test
    void openExistingAndTheDoctorCreateNothing() {
        OpenRequest request = MongoTestStore.request(place.address(), TIMEOUT);

        assertThatThrownBy(() -> new MongoBackendProvider().openExisting(request))
                .matches(NotSetUp::caused);
        assertThat(Examination.of(new MongoBackendProvider(), place.address()).isSetUp())
                .isFalse();

        assertThat(place.exists()).isFalse();
    }

    @Test
    void theDoctorFindsNothingOnAHealthyReplicaSet() throws Exception {
        MongoTestStore.takeTurns(place.address());

        Examination examination = Examination.of(new MongoBackendProvider(), place.address());

        assertThat(examination.findings()).isEmpty();
        assertThat(examination.checks(Status.SOUND))
                .contains(Check.VERSION, Check.RIGHTS, Check.DURABILITY, Check.REPLICATION, Check.WAKE_UPS);
    }

    @Test
    void aCollectionThatIgnoresCaseIsRefused() {
        Collation caseBlind = Collation.builder()
                .locale("en")
                .collationStrength(CollationStrength.SECONDARY)
                .build();
        place.database().createCollection(place.name(), new CreateCollectionOptions().collation(caseBlind));

        assertRefused("has a collation");
    }

    @Test
    void aViewIsRefused() {
        place.database().createView(place.name(), "other", List.of());

        assertRefused("view");
    }

    @Test
    void anApplicationsCollectionIsRefusedAndLeftAlone() {
        Document order =
                new Document("_id", 7).append("version", UUID.randomUUID().toString());
        place.collection().insertOne(order);

        assertRefused("a collection of its own");

        assertThat(place.collection().find()).containsExactly(order);
    }

    @Test
    void aStrayDocumentDoesNotStopLaterClients() throws Exception {
        place.open().close();
        place.collection().insertOne(new Document("note", "Do not drop this collection."));

        MongoTestStore.takeTurns(place.address());
    }

    @Test
    void aDatabaseNameInAnotherCaseIsRefused() {
        place.database().createCollection(place.name());

        assertRefused(place.address().replace("/tests?", "/Tests?"), "differs only in case");
    }

    /** The driver keeps trying until the timeout, and on a busy machine no handshake may have ended by then. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWrongReplicaSetIsAPermanentFailure(boolean direct) {
        String address = place.address() + "&replicaSet=wrong&directConnection=" + direct;
        Await.until("the client names both replica sets", () -> {
            try (StoreBackend opened = MongoTestStore.open(address, Duration.ofSeconds(1))) {
                throw new AssertionError("The client used another replica set. backend=" + opened);
            } catch (BackendUnavailableException e) {
                return !e.mayPass() && String.valueOf(e.getMessage()).contains("replicaSet=wrong found=[locks]");
            }
        });
    }

    private void assertRefused(String reason) {
        assertRefused(place.address(), reason);
    }

    private static void assertRefused(String address, String reason) {
        assertThatThrownBy(() -> MongoTestStore.open(address, TIMEOUT))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{_id: 'lreport', lockedBy: 'another library'}", "{_id: 'lreport', version: '1'}"})
    void aForeignDocumentIsReportedAndLeftAlone(String json) {
        Document foreign = Document.parse(json);

        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            place.collection().insertOne(foreign);

            assertThat(store.get("lreport", TIMEOUT)).isEmpty();
            assertThatThrownBy(() -> store.put(new Put("lreport", null, "mine", Set.of()), TIMEOUT))
                    .hasMessageContaining("a collection of its own");
        }

        assertThat(place.collection().find()).contains(foreign);
    }

    @Test
    void aReadSucceedsIfAForeignDocumentHasLockersReservedId() {
        Document foreign = new Document("_id", "~");
        place.collection().insertOne(foreign);

        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            assertThat(store.get("l1", TIMEOUT)).isEmpty();
        }

        assertThat(place.collection().find()).containsExactly(foreign);
    }

    @Test
    void aValueThatLooksLikeAnExpressionIsStoredAsText() {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            String version = store.put(new Put("l1", null, "$version", Set.of()), TIMEOUT)
                    .orElseThrow();
            assertThat(store.get("l1", TIMEOUT)).map(Item::value).contains("$version");
            store.put(new Put("l1", version, "$$NOW", Set.of()), TIMEOUT);
            assertThat(store.get("l1", TIMEOUT)).map(Item::value).contains("$$NOW");
        }
    }

    @Test
    void aListingIsCompleteEvenIfItExceedsOneResponse() {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            String largest = "\u20ac".repeat(store.maxValueBytes() / 3);
            List<String> keys = IntStream.range(10, 28).mapToObj(i -> "l" + i).toList();
            keys.forEach(key -> store.put(new Put(key, null, largest, Set.of()), TIMEOUT));

            assertThat(store.list("l", "", 100, TIMEOUT).stream().map(Item::key))
                    .containsExactlyElementsOf(keys);
        }
    }

    @Test
    void aReadDoesNotWaitForThePeriodicFlushOfTheJournal() {
        try (TestServer server = TestServers.own(MongoLaunchConfig.PLAIN);
                MongoTestStore own = new MongoTestStore(server.url());
                VersionedStore store = MongoTestStore.connect(own.address())) {
            String version =
                    store.put(new Put("l1", null, "first", Set.of()), TIMEOUT).orElseThrow();
            own.administer(Document.parse("{configureFailPoint: 'pauseJournalFlusherThread', mode: 'alwaysOn'}"));

            for (int i = 0; i < 2; i++) {
                assertThat(store.get("l1", TIMEOUT)).contains(new Item("l1", "first", version));
                assertThat(store.get("l2", TIMEOUT)).isEmpty();
            }
        }
    }

    /** A deposed primary confirms an update that changes nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"l1", "labsent"})
    void eachReadOnASingleMemberChangesADocument(String key) {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            store.put(new Put("l1", null, "first", Set.of()), TIMEOUT);
            Optional<Item> first = store.get(key, TIMEOUT);
            List<Document> before = place.collection().find().into(new ArrayList<>());

            assertThat(store.get(key, TIMEOUT)).isEqualTo(first);

            assertThat(place.collection().find()).hasSameSizeAs(before).anyMatch(each -> !before.contains(each));
        }
    }

    @Test
    void aReadWakesNobody() {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            store.put(new Put("l1", null, "first", Set.of("waiter")), TIMEOUT);
            try (var events = place.collection().watch().cursor()) {
                assertThat(store.get("l1", TIMEOUT)).isPresent();
                store.put(new Put("l2", null, "second", Set.of()), TIMEOUT);

                // The feed reports the events that have a whole document.
                assertThat(Stream.generate(events::next)
                                .filter(event -> event.getFullDocument() != null)
                                .findFirst())
                        .hasValueSatisfying(
                                event -> assertThat(event.getFullDocument()).containsEntry("_id", "l2"));
            }
        }
    }

    @Test
    void theChangeFeedContinuesAfterTheCollectionWasDropped() {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            store.put(new Put("l1", null, "old", Set.of()), TIMEOUT);
            FeedRecorder feed = FeedRecorder.subscribe(store, "waiter");
            int gaps = feed.gaps();

            place.collection().drop();

            Await.until("the feed reports a gap", () -> feed.gaps() > gaps);
            store.put(new Put("l2", null, "new", Set.of("waiter")), TIMEOUT);
            feed.awaitChange("l2");
        }
    }
}
