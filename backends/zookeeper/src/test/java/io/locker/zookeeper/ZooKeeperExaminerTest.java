package io.locker.zookeeper;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} finds on a real ZooKeeper. */
@Tag("ci")
final class ZooKeeperExaminerTest extends HealthContract {
    private static Examination examine(String address, Duration ahead) {
        return Examination.of(new ZooKeeperBackendProvider(), address, ahead);
    }

    @Test
    void aWrongClockIsFoundAndNothingElse() {
        try (ZooKeeperTestStore store = ZooKeeperTestStore.shared()) {
            assertThat(examine(store.address(), Duration.ZERO).isSetUp()).isFalse();
            ZooKeeperTestStore.open(store.address(), Await.SOON).close();

            Examination sound = examine(store.address(), Duration.ZERO);
            assertThat(sound.isSetUp()).isTrue();
            assertThat(sound.findings()).isEmpty();
            assertThat(sound.checks(Status.SOUND)).contains(Check.VERSION, Check.REPLICATION, Check.CLOCK);
            assertThat(examine(store.address(), Duration.ofHours(1)).checks(Status.FINDING))
                    .containsExactly(Check.CLOCK);
        }
    }

    @Test
    void aServerThatIsDownIsFound() {
        try (ZooKeeperTestStore store = ZooKeeperTestStore.shared()) {
            String down = "127.0.0.1:" + TestServers.freePort();

            assertThat(examine(store.address().replace("//", "//" + down + ","), Duration.ZERO)
                            .findings())
                    .singleElement()
                    .asString()
                    .startsWith("REPLICATION PROGRESS")
                    .contains(down);
        }
    }

    @Test
    @Plants(Question.SPACE)
    void aHardQuotaThatIsUsedUpIsFound() throws Exception {
        try (ZooKeeperTestStore store = ZooKeeperTestStore.shared()) {
            store.open().close();
            StatsTrack quota = new StatsTrack();
            quota.setCountHardLimit(1_000);
            createQuota(store.client(), store.path(), quota);
            assertThat(examine(store.address()).findings()).isEmpty();

            quota.setCountHardLimit(5);
            store.client().setData(Quotas.limitPath(store.path()), quota.getStatsBytes(), -1);

            assertThat(examine(store.address()).findings())
                    .singleElement()
                    .asString()
                    .matches("CAPACITY PROGRESS .*countHardLimit.* limit=5");
        }
    }

    /** ZooKeeper's own command for this needs Commons CLI. */
    private static void createQuota(ZooKeeper client, String path, StatsTrack quota) throws Exception {
        String limits = Quotas.limitPath(path);
        for (int end = limits.indexOf('/', 1); end > 0; end = limits.indexOf('/', end + 1)) {
            if (client.exists(limits.substring(0, end), false) == null) {
                client.create(limits.substring(0, end), new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
            }
        }
        client.create(limits, quota.getStatsBytes(), OPEN_ACL_UNSAFE, PERSISTENT);
        client.create(Quotas.statPath(path), new StatsTrack().getStatsBytes(), OPEN_ACL_UNSAFE, PERSISTENT);
    }

    @Test
    @Tag("slow")
    @Plants(Question.MEMBER_LOSS)
    void anEnsembleWithADeadMemberIsNeverReportedHealthy() {
        try (TestCluster cluster = ZooKeeperTestStore.startCluster(3)) {
            assertThat(awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.SOUND))
                    .contains("members=3");
            TestServer leader = cluster.leader();
            try (FaultProxy second = new FaultProxy(leader.port());
                    FaultProxy third = new FaultProxy(leader.port())) {
                String oneServer = cluster.url(List.of(leader.port(), second.port(), third.port()));
                assertThat(awaitAnswer(oneServer, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                        .contains("members=3 running=1");
            }
            TestServer follower = cluster.servers().get((cluster.servers().indexOf(leader) + 1) % 3);

            follower.kill();

            assertThat(awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.FINDING))
                    .contains(":" + follower.port());
            assertThat(awaitAnswer(leader.url(), Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("members=3 running=1");
        }
    }

    @Test
    @Tag("slow")
    void anObserverIsNotAVoter() {
        try (TestCluster cluster = startThree(":observer")) {
            Await.until(
                    Await.EVENTUALLY,
                    "the two voters are a finding",
                    () -> awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.FINDING)
                            .contains("two members"));
        }
    }

    @Test
    @Tag("slow")
    void votersWithWeightsAreNotCountedAsEqual() {
        try (TestCluster cluster = startThree("", "group.1=1:2:3", "weight.1=1", "weight.2=1", "weight.3=0")) {
            assertThat(awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("weights");
        }
    }

    private static TestCluster startThree(String roleOfThird, String... more) {
        List<String> settings = new ArrayList<>(List.of(more));
        for (int id = 1; id <= 3; id++) {
            settings.add("server." + id + "=127.0.0.1:" + TestServers.freePort() + ":" + TestServers.freePort()
                    + (id == 3 ? roleOfThird : ""));
        }
        return new TestCluster(
                Stream.of(1, 2, 3)
                        .<ServerLaunchConfig>map(id ->
                                new ZooKeeperLaunchConfig(settings, id, ZooKeeperLaunchConfig.PLAIN.javaOptions()))
                        .toList(),
                ZooKeeperLaunchConfig::leads);
    }
}
