package io.locker.kafka;

import io.locker.spi.BackendUri;
import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.ReplicatedServer;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** The outage contract on Kafka. */
@Tag("slow")
final class KafkaOutageContractTest extends OutageContract {
    private @Nullable TestServer secured;

    @AfterAll
    void stopSecuredBroker() {
        Optional.ofNullable(secured).ifPresent(TestServer::close);
    }

    /** The admin client, the producer and a consumer for each of two partitions; each may also keep its first one. */
    @Override
    protected int connectionLimit() {
        return 8;
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        TestServer broker = TestServers.own(KafkaLaunchConfig.PLAIN.with(
                "security.inter.broker.protocol=SASL_PLAINTEXT",
                "sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                        + "org.apache.kafka.common.security.plain.PlainLoginModule required"
                        + " username=app password=secret user_app=secret;"));
        secured = broker;
        String address = "kafka://app@127.0.0.1:" + broker.port()
                + "/locker?replication=1&partitions=1&security.protocol=SASL_PLAINTEXT&sasl.mechanism=PLAIN";
        return Optional.of(new PasswordLogin(address, broker.port(), "secret"));
    }

    @Override
    protected ServerLaunchConfig server() {
        return KafkaLaunchConfig.PLAIN.with("broker.session.timeout.ms=4000", "broker.heartbeat.interval.ms=500");
    }

    @Override
    protected String address(TestServer server) {
        return KafkaTestTopic.on(server, "replication=1&partitions=2").address();
    }

    /** The first broker is the only controller, so the second one leads the partition and freezes. */
    @Override
    protected Optional<OutageCluster> startCluster() {
        TestServer first = TestServers.own(KafkaLaunchConfig.PLAIN);
        TestServer leader = TestServers.own(KafkaLaunchConfig.PLAIN.joining(first, 2));
        TestServer third = TestServers.own(KafkaLaunchConfig.PLAIN.joining(first, 3));
        KafkaTestTopic topic = createTopic(leader, "partitions=1", List.of(2, 3, 1));
        return Optional.of(new OutageCluster(
                topic.address(),
                leader::freeze,
                () -> List.of(leader, third, first).forEach(TestServer::close)));
    }

    /** The first broker is the controller and leads the partition. Writes need both brokers. */
    @Override
    protected Optional<ReplicatedServer> startReplicated() {
        TestServer leader = TestServers.own(KafkaLaunchConfig.PLAIN);
        TestServer replica = TestServers.own(KafkaLaunchConfig.PLAIN.joining(leader, 2));
        KafkaTestTopic topic = createTopic(leader, "partitions=1&replication=2", List.of(1, 2));
        return Optional.of(new ReplicatedServer(topic.address(), leader, List.of(replica)));
    }

    /** Creates a topic with one partition, which the first of the given brokers leads. */
    private static KafkaTestTopic createTopic(TestServer leader, String parameters, List<Integer> brokers) {
        KafkaTestTopic topic = KafkaTestTopic.on(leader, parameters);
        Map<String, String> settings =
                new TopicConfigCheck(KafkaAddress.of(BackendUri.parse(topic.address()))).toMake();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", topic.broker()))) {
            NewTopic log = new NewTopic(topic.topic(), Map.of(0, brokers)).configs(settings);
            admin.createTopics(List.of(log))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        return topic;
    }

    /** Kafka's client passes either kind of address, but not one after the other. */
    @Override
    protected boolean passesFrozenAddressOnOpen() {
        return false;
    }
}
