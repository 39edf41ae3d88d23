package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.health.SmallDisk;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} finds on a real Kafka. */
@Tag("ci")
final class KafkaExaminerTest extends HealthContract {
    @Test
    @Plants(Question.DELETION)
    void aSingleReplicaAndAnUnsafeSettingAreFound() throws Exception {
        KafkaTestTopic topic = KafkaTestTopic.onSharedBroker("");
        assertThat(examine(topic.address()).isSetUp()).isFalse();
        Locker.open(topic.address(), LockerOptions.defaults().withRequestTimeout(Await.SOON))
                .close();

        Examination single = examine(topic.address());
        assertThat(single.isSetUp()).isTrue();
        assertThat(single.findings()).hasSize(2).allMatch(finding -> finding.startsWith("REPLICATION DURABLE"));

        assertThat(awaitAnswer(topic.address(), Question.DELETION, Status.SOUND))
                .contains("retention.ms=-1", "retention.bytes=-1", "not examined");

        String stricter = topic.address().replace("replication=1", "replication=3");
        assertThat(examine(stricter).findings())
                .anyMatch(finding -> finding.matches("DURABILITY LINEARIZABLE .*min.insync.replicas.*"));

        set(topic, "retention.ms", "86400000");
        assertThat(awaitAnswer(topic.address(), Question.DELETION, Status.FINDING))
                .contains("retention.ms");
    }

    @Test
    @Tag("slow")
    @Plants({Question.SPACE, Question.MEMBER_LOSS})
    void aFullDiskTooFewSpareReplicasAndADeadBrokerAreFound(@TempDir Path folder) throws Exception {
        try (SmallDisk disk = new SmallDisk(folder, 64);
                TestServer first = TestServers.own(KafkaLaunchConfig.PLAIN.with("log.dirs=" + folder.resolve("data")));
                TestServer second = TestServers.own(KafkaLaunchConfig.PLAIN.joining(first, 2))) {
            KafkaTestTopic topic = KafkaTestTopic.on(first, "replication=2&partitions=1");
            assertThat(awaitAnswer(topic.address(), Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("do not exist");
            topic.open(Await.EVENTUALLY).close();
            assertThat(awaitAnswer(topic.address(), Question.SPACE, Status.SOUND))
                    .contains("freeBytes=");
            assertThat(examine(topic.address()).findings()).anyMatch(finding -> finding.contains("every replica"));

            disk.fill();
            assertThat(awaitAnswer(topic.address(), Question.SPACE, Status.FINDING))
                    .contains("broker=1");

            second.kill();
            assertThat(awaitAnswer(topic.address(), Question.MEMBER_LOSS, Status.FINDING))
                    .containsAnyOf(":" + second.port(), "not in sync");
        }
    }

    private static void set(KafkaTestTopic topic, String setting, String value) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", topic.broker()))) {
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.topic()), List.of(change)))
                    .all()
                    .get();
        }
    }
}
