package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.Filters;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.process.RetryingClientOpener;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Failovers among three members, whose secondaries have not received the last releases. */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
final class MongoUndoneReleaseTest {
    /** More than a client reads again after a gap in its change stream. */
    private static final int MANY = 400;

    private static final LockerOptions OPTIONS = MongoTestStore.PATIENT.withRequestTimeout(Await.EVENTUALLY);

    @AutoClose
    private final TestCluster cluster = MongoLaunchConfig.startCluster(3, MongoLaunchConfig.DEFAULT_ELECTION_TIMEOUT);

    private final TestServer primary = cluster.leader();
    private final List<TestServer> secondaries =
            cluster.servers().stream().filter(member -> !member.equals(primary)).toList();

    @AutoClose
    private final MongoClient console = MongoClients.create(cluster.url());

    @Test
    void anIdleClientFreesAllLocksThatComeBack() throws Exception {
        Instant tick = Instant.now();
        try (Locker one = open(OPTIONS)) {
            List<Hold> holds = holdMany(one);
            assertThat(one.job("job").runOnceFor(tick, hold -> {})).isTrue();
            Hold first = holds.get(0);
            Hold stillHeld = holds.get(MANY - 1);

            undoReleases(holds.subList(0, MANY - 1));

            Await.until(Await.EVENTUALLY, "one claim remains", () -> locksOf(first, console) == 1);
            try (Locker other = open(OPTIONS)) {
                assertThat(other.lock("many/0").tryAcquire().orElseThrow().token())
                        .isGreaterThan(first.token());
                assertThat(other.lock(stillHeld.name().value()).tryAcquire()).isEmpty();
                assertThat(other.job("job").runOnceFor(tick, hold -> {})).isFalse();
            }
        }
    }

    @Test
    void noReleaseIsUndoneAfterTheClientHasClosed() {
        Hold undone;
        try (Locker closing = open(OPTIONS.withLease(Duration.ofHours(1)))) {
            List<Hold> holds = holdMany(closing);
            undone = holds.get(0);
            undoReleases(holds);
        }

        assertThat(locksOf(undone, console)).isZero();
    }

    private Locker open(LockerOptions options) {
        return RetryingClientOpener.patiently(cluster.url(), options);
    }

    private static List<Hold> holdMany(Locker locker) {
        return IntStream.range(0, MANY)
                .mapToObj(i -> locker.lock("many/" + i).tryAcquire().orElseThrow())
                .toList();
    }

    /** Releases holds on a primary that nobody follows, and replaces it. */
    private void undoReleases(List<Hold> holds) {
        awaitReplication(WriteConcern.W3);
        secondaries.forEach(member -> administer(member, stopReplication("alwaysOn")));
        assertThat(holds).map(Hold::release).containsOnly(Release.RELEASED);
        primary.kill();
        for (TestServer member : secondaries) {
            try (MongoClient direct = connectTo(member)) {
                assertThat(locksOf(holds.get(0), direct)).isGreaterThanOrEqualTo(holds.size());
            }
            administer(member, stopReplication("off"));
        }
        Await.until(Await.EVENTUALLY, "an election", this::tryElection);
        awaitReplication(WriteConcern.MAJORITY);
    }

    /** Spares the test the election timeout. */
    private boolean tryElection() {
        try {
            administer(secondaries.get(0), new Document("replSetStepUp", 1));
            return true;
        } catch (MongoException notElected) {
            return false;
        }
    }

    private void awaitReplication(WriteConcern members) {
        console.getDatabase("test")
                .getCollection("replicated")
                .withWriteConcern(members)
                .withTimeout(2, TimeUnit.MINUTES)
                .insertOne(new Document());
    }

    private static Document stopReplication(String mode) {
        return new Document("configureFailPoint", "stopReplProducer").append("mode", mode);
    }

    /** Counts the locks that have a claim of the hold's session. */
    private static long locksOf(Hold hold, MongoClient client) {
        return client.getDatabase("locker")
                .getCollection("locker")
                .withReadPreference(ReadPreference.primaryPreferred())
                .countDocuments(Filters.regex(MongoStore.VALUE, hold.session()));
    }

    private static void administer(TestServer member, Document command) {
        try (MongoClient direct = connectTo(member)) {
            direct.getDatabase("admin").runCommand(command);
        }
    }

    private static MongoClient connectTo(TestServer member) {
        return MongoClients.create(member.url() + "/?directConnection=true");
    }
}
