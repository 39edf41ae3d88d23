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
            assertThat(awaitAnswer(one, Question.MEMBER_LOSS, Status.SOUND)).contains("members=3");

            cluster.servers().get(2).kill();

            assertThat(awaitAnswer(cluster.url(), Question.MEMBER_LOSS, Status.FINDING))
                    .contains(":" + cluster.ports().get(2));
            assertThat(awaitAnswer(one, Question.MEMBER_LOSS, Status.FINDING)).contains("[node-2]");
        }
    }
}
