package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testkit.process.RetryingClientOpener;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Future;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica set of three members with MongoDB's default election timeout. */
@Tag("slow")
final class MongoReplicaSetTest {
    @AutoClose
    private final TestCluster cluster = MongoLaunchConfig.startCluster(3, MongoLaunchConfig.DEFAULT_ELECTION_TIMEOUT);

    @Test
    void aHoldWithTheDefaultLeaseSurvivesAKilledPrimary() throws Exception {
        LockerOptions options = LockerOptions.defaults().withKeptLocks(false);
        try (Locker one = RetryingClientOpener.patiently(cluster.url(), options);
                Locker other = RetryingClientOpener.patiently(cluster.url(), options);
                VersionedStore store = MongoTestStore.connect(cluster.url())) {
            Hold first = one.lock("a").acquire(within(Await.EVENTUALLY));
            Future<Hold> second = other.lock("a").acquireAsync(within(Duration.ofMinutes(5)));
            Await.until("a waiter", () -> !one.lock("a").inspect().waiters().isEmpty());
            FeedRecorder feed = FeedRecorder.subscribe(store, "observer");

            long killed = System.nanoTime();
            cluster.leader().kill();
            store.get("lx", Await.EVENTUALLY);
            Duration outage = Duration.ofNanos(System.nanoTime() - killed);
            System.out.println("The replica set replaced its primary. milliseconds=" + outage.toMillis());
            Await.letPass(options.lease());

            assertThat(first.isValid()).isTrue();
            assertThat(second).isNotDone();
            first.close();
            assertThat(Await.get(second).token()).isGreaterThan(first.token());
            store.put(new Put("lx", null, "after", Set.of("observer")), MongoTestStore.TIMEOUT);
            feed.awaitChange("lx");
        }
    }

    /** The old primary stays up and keeps its cursors, but applies no more writes. */
    @Test
    void theFeedLeavesAFormerPrimaryThatIsLockedForABackUp() {
        TestServer former = cluster.leader();
        try (VersionedStore store = MongoTestStore.connect(cluster.url());
                MongoTestStore console = new MongoTestStore(former.url())) {
            store.put(new Put("l1", null, "before", Set.of()), MongoTestStore.TIMEOUT);
            FeedRecorder feed = FeedRecorder.subscribe(store, "observer");
            int gaps = feed.gaps();

            console.administer(new Document("replSetStepDown", 600).append("secondaryCatchUpPeriodSecs", 60));
            assertThat(cluster.leader()).isNotSameAs(former);
            console.administer(new Document("fsync", 1).append("lock", true));

            Await.until("the feed reports a gap", () -> feed.gaps() > gaps);
            store.put(new Put("l2", null, "after", Set.of("observer")), Await.EVENTUALLY);
            feed.awaitChange("l2");
            Await.always(Duration.ofSeconds(1), "the new stream stays", () -> feed.gaps() == gaps + 1);
        }
    }

    @Test
    void aPrimaryWithoutAMajorityConfirmsAndShowsNoWrite() {
        TestServer primary = cluster.leader();
        Duration brief = Duration.ofSeconds(1);
        try (VersionedStore store = MongoTestStore.connect(primary.url())) {
            String version = store.put(new Put("l1", null, "first", Set.of()), MongoTestStore.TIMEOUT)
                    .orElseThrow();
            assertThat(Examination.of(new MongoBackendProvider(), primary.url()).findings())
                    .anyMatch(finding -> finding.contains("will not follow a failover"));

            FeedRecorder feed = FeedRecorder.subscribe(store, "observer");
            store.put(new Put("l2", null, "committed", Set.of("observer")), MongoTestStore.TIMEOUT);
            feed.awaitChange("l2");

            assertThat(store.get("labsent", MongoTestStore.TIMEOUT)).isEmpty();
            cluster.servers().stream().filter(member -> !member.equals(primary)).forEach(TestServer::freeze);

            // No write is pending, so only the read's own proof of a majority can make it fail.
            assertThatThrownBy(() -> store.get("labsent", brief)).isInstanceOf(BackendUnavailableException.class);
            assertThatThrownBy(() -> store.list("l", "", 9, brief)).isInstanceOf(BackendUnavailableException.class);
            assertThatThrownBy(() -> store.put(new Put("l1", version, "second", Set.of("observer")), brief))
                    .isInstanceOf(LockException.class);
            assertThatThrownBy(() -> store.get("l1", brief)).isInstanceOf(BackendUnavailableException.class);
            assertThatThrownBy(() -> store.list("l", "", 1, brief)).isInstanceOf(BackendUnavailableException.class);
            assertThat(feed.hasHeard("l1")).as("the feed shows the write").isFalse();
        }
    }
}
