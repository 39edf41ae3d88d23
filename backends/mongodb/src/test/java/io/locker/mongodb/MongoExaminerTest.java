package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.IndexOptions;
import io.locker.api.LockException;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.health.SmallDisk;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig.Topology;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} finds on a real MongoDB. */
@Tag("ci")
final class MongoExaminerTest extends HealthContract {
    @Test
    @Plants(Question.DELETION)
    void aCappedCollectionIsFound() {
        try (MongoTestStore plain = MongoTestStore.shared();
                MongoTestStore capped = MongoTestStore.shared()) {
            plain.database().createCollection(plain.name());
            capped.database()
                    .createCollection(
                            capped.name(),
                            new CreateCollectionOptions().capped(true).sizeInBytes(1 << 20));

            assertThat(examine(plain.address()).findings()).isEmpty();
            assertThat(examine(capped.address()).findings()).anyMatch(finding -> finding.contains("is capped"));
        }
    }

    @Test
    void theIndexesTheValidatorAndTheConnectionsAreExamined() {
        try (MongoTestStore store = MongoTestStore.shared()) {
            MongoCollection<Document> collection = store.database().getCollection(store.name());
            collection.createIndex(new Document("at", 1), new IndexOptions().expireAfter(1L, TimeUnit.HOURS));
            assertThat(awaitAnswer(store.address(), Question.DELETION, Status.SOUND))
                    .contains("ttlIndexes=[at_1]");
            assertThat(examine(store.address()).results())
                    .anyMatch(result -> result.detail().contains("maxIncomingConnections="));

            Document small = Document.parse("{$expr: {$lt: [{$bsonSize: '$$ROOT'}, 10000]}}");
            store.database().runCommand(new Document("collMod", store.name()).append("validator", small));
            collection.createIndex(
                    new Document("other", 1), new IndexOptions().unique(true).sparse(true));

            assertThat(examine(store.address()).checks(Status.NOT_CHECKED)).contains(Check.CAPACITY);
            assertThat(examine(store.address()).findings()).anyMatch(finding -> finding.endsWith("indexes=[other_1]"));
        }
    }

    @Test
    @Tag("slow")
    @Plants({Question.MEMBER_LOSS, Question.RESTART})
    void anUnjournaledMajorityAndADeadMemberAreFound() {
        try (TestCluster cluster = MongoLaunchConfig.startCluster(3, MongoLaunchConfig.DEFAULT_ELECTION_TIMEOUT);
                MongoTestStore store = new MongoTestStore(cluster.url())) {
            Await.until(
                    Await.EVENTUALLY,
                    "all members vote",
                    () -> awaitAnswer(store.address(), Question.MEMBER_LOSS, Status.SOUND)
                            .contains("members=3"));
            assertThat(examine(store.address()).findings()).isEmpty();

            Document config =
                    store.administer(new Document("replSetGetConfig", 1)).get("config", Document.class);
            config.append("writeConcernMajorityJournalDefault", false);
            store.administer(new Document("replSetReconfig", config).append("force", true));
            assertThat(awaitAnswer(store.address(), Question.RESTART, Status.FINDING))
                    .contains("not journaled");

            TestServer secondary = cluster.servers().get((cluster.servers().indexOf(cluster.leader()) + 1) % 3);
            secondary.kill();
            assertThat(examine(store.address()).findings())
                    .anyMatch(finding -> finding.matches("REPLICATION PROGRESS .*:" + secondary.port() + ".*"));
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.MEMBER_LOSS)
    void membersThatCannotTakeOverDoNotCount() {
        try (TestCluster cluster = MongoLaunchConfig.startCluster(3, MongoLaunchConfig.DEFAULT_ELECTION_TIMEOUT);
                MongoTestStore store = new MongoTestStore(cluster.url())) {
            assertThat(awaitAnswer(store.address(), Question.MEMBER_LOSS, Status.SOUND))
                    .contains("3 of 3 voters answered, and the address names all");
            Document config =
                    store.administer(new Document("replSetGetConfig", 1)).get("config", Document.class);
            String primary = "127.0.0.1:" + cluster.leader().port();
            String oneSeed = "mongodb://" + primary + "/?replicaSet=" + config.getString("_id");
            assertThat(awaitAnswer(oneSeed, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("list all members");

            List<Document> secondaries = config.getList("members", Document.class).stream()
                    .filter(member -> !member.getString("host").equals(primary))
                    .toList();
            secondaries.get(0).append("priority", 0).append("hidden", true).append("secondaryDelaySecs", 3600);
            reconfigureAndAwait(store, config, "is delayed by 3600s");

            secondaries.forEach(member -> member.append("priority", 0).append("secondaryDelaySecs", 0));
            reconfigureAndAwait(store, config, "no failover is possible");
        }
    }

    @Test
    @Tag("slow")
    void aMemberThatWasRestartedWithoutItsReplicaSetIsFound() {
        Detachable member = new Detachable(new AtomicBoolean());
        try (TestServer primary = TestServers.own(MongoLaunchConfig.PLAIN);
                TestServer other = TestServers.own(member);
                MongoTestStore store = new MongoTestStore(primary.url())) {
            Await.until(
                    Await.EVENTUALLY,
                    "the member lacks a replica set",
                    () -> findingsDespiteFailure(other.url()).stream().anyMatch(text -> text.contains("no initiated")));
            String host = "127.0.0.1:" + other.port();
            Document config =
                    store.administer(new Document("replSetGetConfig", 1)).get("config", Document.class);
            List<Document> members = new ArrayList<>(config.getList("members", Document.class));
            members.add(new Document("_id", 1)
                    .append("host", host)
                    .append("priority", 0)
                    .append("votes", 0));
            store.administer(new Document("replSetReconfig", config.append("members", members)).append("force", true));
            Await.until(
                    Await.EVENTUALLY,
                    "the member has the data",
                    () -> findingsDespiteFailure(other.url()).stream().anyMatch(text -> text.contains("a secondary")));

            other.terminate();
            Await.until(Await.EVENTUALLY, "the member has stopped", () -> !other.isAlive());
            member.isDetached().set(true);
            other.restart();

            assertThat(examine(other.url()).findings())
                    .singleElement()
                    .asString()
                    .matches("REPLICATION LINEARIZABLE .* replicaSet=locks runsAs=standalone");
            for (String address : List.of(primary.url() + "," + host, primary.url() + "/?replicaSet=locks")) {
                assertThat(examine(address).findings())
                        .anyMatch(finding -> finding.matches("EXCLUSION .* without its replica set.*" + host + ".*"));
            }
            assertThat(examine(primary.url()).checks(Status.FINDING)).doesNotContain(Check.EXCLUSION);
        }
    }

    private static List<String> findingsDespiteFailure(String address) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        try {
            MongoExaminer.examine(MongoTestStore.request(address, Duration.ofSeconds(3)), checkup);
        } catch (LockException e) {
            // A member without data refuses the commands that follow the finding.
        }
        return checkup.results().stream()
                .filter(result -> result.status() == Status.FINDING)
                .map(Checkup.Result::detail)
                .toList();
    }

    /** A member of a replica set that starts as a standalone server once it is detached. */
    private record Detachable(AtomicBoolean isDetached) implements ServerLaunchConfig {
        private static final MongoLaunchConfig MEMBER = new MongoLaunchConfig(Topology.MEMBER, List.of());

        @Override
        public String name() {
            return MEMBER.name();
        }

        @Override
        public List<String> programs() {
            return MEMBER.programs();
        }

        @Override
        public List<String> command(ServerInstance instance) {
            return (isDetached.get() ? MongoLaunchConfig.STANDALONE : MEMBER).command(instance);
        }

        @Override
        public String url(int port) {
            return MEMBER.url(port);
        }

        @Override
        public boolean isReady(int port) {
            return MEMBER.isReady(port);
        }
    }

    private void reconfigureAndAwait(MongoTestStore store, Document config, String finding) {
        store.administer(new Document("replSetReconfig", config).append("force", true));
        Await.until(
                Await.EVENTUALLY,
                finding,
                () -> awaitAnswer(store.address(), Question.MEMBER_LOSS, Status.FINDING)
                        .contains(finding));
    }

    @Test
    @Tag("slow")
    @Plants(Question.SPACE)
    void aDiskThatIsNearlyFullIsFound(@TempDir Path folder) throws IOException {
        try (SmallDisk disk = new SmallDisk(folder, 64);
                TestServer server = TestServers.own(new OnDisk(folder));
                MongoTestStore store = new MongoTestStore(server.url())) {
            store.open().close();
            assertThat(examine(store.address()).findings()).isEmpty();

            disk.fill();

            assertThat(examine(store.address()).findings()).anyMatch(finding -> finding.contains("nearly full"));
        }
    }

    /** A standalone server with a small journal, which keeps its data in the given directory. */
    private record OnDisk(Path data) implements ServerLaunchConfig {
        private static final MongoLaunchConfig KIND =
                MongoLaunchConfig.STANDALONE.with("--wiredTigerEngineConfigString=log=(file_max=2MB,prealloc=false)");

        @Override
        public String name() {
            return KIND.name();
        }

        @Override
        public List<String> programs() {
            return KIND.programs();
        }

        @Override
        public List<String> command(ServerInstance instance) {
            return KIND.command(new ServerInstance(instance.program(), data, instance.port()));
        }

        @Override
        public String url(int port) {
            return KIND.url(port);
        }
    }
}
