package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendUri;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A topic in which locks would not be safe is refused, with the setting's name, its value, and what to do. */
@Timeout(180)
@Tag("ci")
final class TopicConfigCheckTest {
    private static Admin admin;

    private final KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");

    @BeforeAll
    static void connect() {
        admin = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + TestServers.shared(KafkaLaunchConfig.PLAIN).port()));
    }

    @AfterAll
    static void disconnect() {
        admin.close();
    }

    /** Changes a setting and waits for it, because the broker learns of it shortly after the controller. */
    private static void set(String topic, String setting, String value) throws Exception {
        Collection<AlterConfigOp> change = List.of(new AlterConfigOp(new ConfigEntry(setting, value), OpType.SET));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        admin.incrementalAlterConfigs(Map.of(resource, change)).all().get();
        Await.until("the broker has the setting " + setting, () -> {
            Config config = Objects.requireNonNull(
                    now(admin.describeConfigs(List.of(resource)).all()).get(resource));
            return config.get(setting).value().equals(value);
        });
    }

    private static <T> T now(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, compact, delete",
        "retention.ms, 86400000, -1",
        "retention.bytes, 1000000, -1",
        "unclean.leader.election.enable, true, false",
        "message.timestamp.type, CreateTime, LogAppendTime",
        "max.message.bytes, 100000, 1048588"
    })
    void aSettingWithWhichLocksAreNotSafeIsRefused(String setting, String value, String needed) throws Exception {
        testTopic.open().close();
        set(testTopic.topic(), setting, value);

        assertThatThrownBy(testTopic::open)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("topic=" + testTopic.topic() + ' ')
                .hasMessageContaining("setting=" + setting + " value=" + value + " needed=" + needed)
                .hasMessageContaining("--add-config " + setting + '=' + needed);
    }

    /** The test broker also lacks this codec, so it would not accept the setting. */
    @Test
    void aTopicWithAnUnavailableCompressionCodecIsRefused() {
        TopicConfigCheck rules = new TopicConfigCheck(KafkaAddress.of(BackendUri.parse(testTopic.address())));
        TopicDescription topic = new TopicDescription(testTopic.topic(), false, List.of());
        Config packed = new Config(List.of(new ConfigEntry("compression.type", "zstd")));

        assertThatThrownBy(() -> rules.check(topic, packed))
                .hasMessageContaining("setting=compression.type value=zstd needed=producer");
    }

    @Test
    void theSnapshotTopicIsCheckedToo() throws Exception {
        testTopic.open().close();
        set(testTopic.topic() + "-snapshots", "retention.ms", "1000");

        assertThatThrownBy(testTopic::open).hasMessageContaining("topic=" + testTopic.topic() + "-snapshots ");
    }

    @Test
    void anUnreplicatedTopicIsRefusedUnlessTheAddressAllowsIt() {
        testTopic.open().close();

        assertThatThrownBy(() -> testTopic.with("replication=3&partitions=1").open())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("setting=min.insync.replicas value=1 needed=2");
        assertThatThrownBy(() -> testTopic.with("replication=2&partitions=1").open())
                .hasMessageContaining("setting=min.insync.replicas value=1 needed=2");
    }

    @Test
    void aTopicWithTooFewReplicasIsRefused() throws Exception {
        testTopic.open().close();
        for (String topic : List.of(testTopic.topic(), testTopic.topic() + "-snapshots")) {
            set(topic, "min.insync.replicas", "2");
        }

        assertThatThrownBy(() -> testTopic.with("replication=3&partitions=1").open())
                .hasMessageContaining("setting=replication.factor value=1 needed=3");
    }

    @Test
    void aClusterWithTooFewBrokersIsRefused() {
        assertThatThrownBy(() -> testTopic.with("").open())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("fewer brokers")
                .hasMessageContaining("setting=replication.factor needed=3");
    }

    private static void addSecondPartition(String topic) throws Exception {
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get();
        Await.until(
                "the broker has the partition",
                () -> now(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                        .allMatch(described -> described.partitions().size() == 2));
    }

    private void assertRefusedForGood(String... fields) {
        assertThatThrownBy(() -> testTopic.with("replication=1").open())
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageContainingAll(fields);
    }

    @Test
    void aTopicWhosePartitionsWereChangedIsRefused() throws Exception {
        testTopic.open().close();
        addSecondPartition(testTopic.topic());
        addSecondPartition(testTopic.topic() + "-snapshots");

        assertRefusedForGood("partitions=2 made=1");
        assertThatThrownBy(testTopic::open).hasMessageContaining("partitions=2 needed=1");
    }

    @Test
    void aLockTopicThatAloneGainedPartitionsIsRefusedWithThatCause() throws Exception {
        testTopic.open().close();
        addSecondPartition(testTopic.topic());

        assertRefusedForGood("partitions=1 needed=2", "if the lock topic has gained partitions");
    }
}
