package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static io.locker.mongodb.MongoBulkWriteTest.creation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fail point pauses a batch between two statements, while the primary of three steps down or a rival writes. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
final class MongoInterruptedBatchTest {
    private static final String PAUSE = "hangDuringBatchUpdate";

    /** Two placeholders, the check of the floor, and two values. */
    private static final List<Write> TWO_CREATIONS = List.of(creation("l1", 1), creation("l2", 1));

    @AutoClose
    private static final TestCluster CLUSTER =
            MongoLaunchConfig.startCluster(3, MongoLaunchConfig.DEFAULT_ELECTION_TIMEOUT);

    @AutoClose
    private final MongoTestStore place = new MongoTestStore(CLUSTER.url());

    @AutoClose
    private final MongoTestStore primary = new MongoTestStore(CLUSTER.leader().url());

    @AutoClose
    private final BulkWriteStore store = (BulkWriteStore) MongoTestStore.connect(place.address());

    @AfterEach
    void resume() {
        primary.administer(new Document("configureFailPoint", PAUSE).append("mode", "off"));
    }

    @ParameterizedTest
    @CsvSource({"2, empty, empty", "4, $first, empty"})
    void aStepDownLeavesTheOutcomeUnknownAndRepeatsNothing(int statements, String first, String second) {
        Future<List<Result>> results = pauseAfter(statements, () -> store.writeAll(TWO_CREATIONS, Await.EVENTUALLY));

        stepDown();

        assertThatThrownBy(() -> Await.get(results, Await.EVENTUALLY))
                .hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(List.of(item("l1").value(), item("l2").value())).containsExactly(first, second);
    }

    @Test
    void eachCallerOfAnInterruptedBatchGetsItsLockAndCanReleaseIt() throws Exception {
        try (Locker locker = Locker.open(place.address(), MongoTestStore.PATIENT);
                Locker other = Locker.open(place.address(), MongoTestStore.PATIENT)) {
            locker.lock("opens the session").acquire().close();
            // Up to four callers go alone, with three statements each.
            Future<List<Hold>> holds = pauseAfter(20, () -> acquireAtOnce(locker, 32));

            stepDown();

            for (Hold hold : Await.get(holds, Await.EVENTUALLY)) {
                assertThat(other.lock(hold.name().value()).tryAcquire()).isEmpty();
                hold.close();
                try (Hold next = other.lock(hold.name().value()).acquire(within(Await.SOON))) {
                    assertThat(next.token()).isGreaterThan(hold.token());
                }
            }
        }
    }

    private static List<Hold> acquireAtOnce(Locker locker, int callers) {
        List<CompletableFuture<Hold>> holds = IntStream.range(0, callers)
                .mapToObj(i -> onNewThread(() -> acquire(locker, "name/" + i)))
                .toList();
        return holds.stream().map(CompletableFuture::join).toList();
    }

    private static Hold acquire(Locker locker, String name) {
        try {
            return locker.lock(name).acquire(within(Await.EVENTUALLY));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @CsvSource({"l1, UNKNOWN", "l1 l2, REFUSED"})
    void aRivalThatTakesPlaceholdersKeepsThem(String taken, Outcome outcome) throws ExecutionException {
        Future<List<Result>> results = pauseAfter(3, () -> store.writeAll(TWO_CREATIONS, Await.EVENTUALLY));

        List<String> keys = List.of(taken.split(" ", -1));
        for (String key : keys) {
            place.collection().deleteOne(new Document("_id", key));
            insert(key, "rival");
        }
        resume();

        assertThat(Await.get(results)).extracting(Result::outcome).containsExactly(outcome, outcome);
        assertThat(keys).allMatch(key -> item(key).value().equals("rival"));
    }

    @Test
    void aFloorThatRisesAfterThePlaceholdersStopsTheBatch() throws ExecutionException {
        Future<List<Result>> results = pauseAfter(2, () -> store.writeAll(TWO_CREATIONS, Await.EVENTUALLY));

        insert("f", "locker 1 0 1 0");
        resume();

        assertThat(Await.get(results)).extracting(Result::outcome).containsOnly(Outcome.PLACEHOLDER);
    }

    /** Starts a call, and returns when the server has paused it after so many statements. */
    private <T> Future<T> pauseAfter(int statements, Supplier<T> call) {
        Document pause = new Document("configureFailPoint", PAUSE).append("mode", Map.of("skip", statements));
        long entered = primary.administer(pause).get("count", Number.class).longValue();
        Future<T> result = onNewThread(call);
        primary.administer(new Document("waitForFailPoint", PAUSE)
                .append("timesEntered", entered + 1)
                .append("maxTimeMS", Await.EVENTUALLY.toMillis()));
        return result;
    }

    /** The primary hands over to a secondary that has caught up, and may soon be elected again. */
    private void stepDown() {
        primary.administer(new Document("replSetStepDown", 2)
                .append("secondaryCatchUpPeriodSecs", 1)
                .append("force", true));
        resume();
    }

    /** The fail point would pause an update. */
    private void insert(String key, String value) {
        place.collection()
                .insertOne(new Document("_id", key)
                        .append("value", value)
                        .append("version", UUID.randomUUID().toString()));
    }

    private Item item(String key) {
        return store.get(key, Await.EVENTUALLY).orElseThrow();
    }

    private static <T> CompletableFuture<T> onNewThread(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> DaemonThreads.start("caller", task));
    }
}
