package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} finds on a real etcd. */
@Tag("ci")
final class EtcdExaminerTest extends HealthContract {
    @Test
    @Plants(Question.SPACE)
    void anAlarmIsFoundAndNothingElse() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN);
                EtcdTestStore store = new EtcdTestStore(server.url())) {
            Examination before = examine(store.address());
            assertThat(before.findings()).isEmpty();
            assertThat(before.checks(Status.SOUND)).contains(Check.VERSION, Check.CAPACITY);
            assertThat(before.checks(Status.NOT_CHECKED)).containsExactly(Check.DURABILITY);

            store.administer("Maintenance/Alarm", 1L, 1L, 1L); // activates NOSPACE for member 1

            assertThat(examine(store.address()).findings())
                    .singleElement()
                    .asString()
                    .startsWith("CAPACITY PROGRESS")
                    .contains("NOSPACE");
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.MEMBER_LOSS)
    void aDeadMemberIsFoundWhetherOrNotTheAddressNamesIt() {
        try (TestCluster cluster = new TestCluster(EtcdLaunchConfig.cluster(3), EtcdLaunchConfig::leads)) {
            String one = cluster.servers().get(0).url();
            assertThat(awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.SOUND))
                    .contains("members=3");
            assertThat(awaitAnswer(one, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("list all members");
            String twice = one + ",localhost:" + cluster.ports().get(0);
            assertThat(awaitAnswer(twice, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("list all members");
            assertThat(awaitAnswer(cluster.url(cluster.ports().subList(0, 2)), Question.MEMBER_LOSS, Status.SOUND))
                    .contains("names 2", "others=[node-2]");

            cluster.servers().get(2).kill();

            assertThat(awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.FINDING))
                    .contains(":" + cluster.ports().get(2));
            assertThat(awaitAnswer(one, Question.MEMBER_LOSS, Status.FINDING)).contains("[node-2]");
        }
    }

    @Test
    void lowLimitsOnOperationsAndOnTheSizeOfRequestsAreFound() {
        try (TestServer server =
                TestServers.own(EtcdLaunchConfig.PLAIN.with("--max-txn-ops=127", "--max-request-bytes=1000000"))) {
            assertThat(examine(server.url()).findings())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("--max-txn-ops"),
                            second -> assertThat(second).contains("--max-request-bytes"));
        }
    }

    @Test
    @Tag("slow")
    void aLearnerIsNeitherAVoterNorDown() {
        List<Integer> peers = List.of(TestServers.freePort(), TestServers.freePort());
        try (TestServer voter = TestServers.own(new EtcdLaunchConfig(peers.subList(0, 1), 0, List.of()));
                EtcdTestStore store = new EtcdTestStore(voter.url())) {
            store.administer("Cluster/MemberAdd", "http://127.0.0.1:" + peers.get(1), 1L);
            try (TestServer learner =
                    TestServers.own(new EtcdLaunchConfig(peers, 1, List.of("--initial-cluster-state=existing")))) {
                String both = voter.url() + ",127.0.0.1:" + learner.port();

                assertThat(awaitAnswer(both, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                        .contains("one member");
            }
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.SPACE)
    void aHistoryThatIsNeverCompactedIsReportedAsItGrows() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--quota-backend-bytes=16000000"));
                EtcdTestStore store = new EtcdTestStore(server.url())) {
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.SOUND)).contains("No compaction", "The disks");

            write(store, 1_000, 1);
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.NOT_CHECKED))
                    .contains("No compaction");

            write(store, 90, 100_000);
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.FINDING))
                    .contains("never been compacted");

            store.administer("KV/Compact", 1_000L);
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.SOUND)).contains("upToRevision=1000");
        }
    }

    private static void write(EtcdTestStore store, int times, int bytes) {
        for (int i = 0; i < times; i++) {
            store.call(EtcdMethods.TXN, EtcdRequests.txn(List.of(EtcdRequests.put("key", new byte[bytes]))));
        }
    }
}
