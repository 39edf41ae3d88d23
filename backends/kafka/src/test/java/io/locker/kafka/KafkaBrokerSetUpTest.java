package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** If a broker's own settings keep Locker out, opening and examining the backend both name the cause. */
@Timeout(300)
@Tag("ci")
final class KafkaBrokerSetUpTest {
    private static final String SHAPE = "replication=1&partitions=1";
    private static final Duration SHORT = Duration.ofSeconds(2);

    /** The policy of a service that caps retention. The broker loads it. */
    public static final class CappedRetention implements CreateTopicPolicy {
        @Override
        public void validate(RequestMetadata request) {
            if ("-1".equals(request.configs().get("retention.ms"))) {
                throw new PolicyViolationException("Retention is capped at a week.");
            }
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    private static void examine(KafkaTestTopic topic, Duration timeout) {
        OpenRequest request = new OpenRequest(BackendUri.parse(topic.address()), timeout, TimeSource.system());
        new KafkaBackendProvider().examine(request, new Checkup(Clock.systemUTC()));
    }

    private static Socket closedPort() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket;
    }

    /** On a busy machine, an attempt can time out before the broker has listed itself. */
    private static void awaitFailure(ThrowingCallable call, String advice) {
        Await.until(
                "the failure says: " + advice,
                () -> catchThrowable(call) instanceof BackendUnavailableException failure
                        && String.valueOf(failure.getMessage()).contains(advice));
    }

    @Test
    void aWrongAdvertisedAddressIsNamed() throws IOException {
        try (Socket wrong = closedPort();
                TestServer broker = TestServers.own(KafkaLaunchConfig.PLAIN.with(
                        "advertised.listeners=PLAINTEXT://127.0.0.1:" + wrong.getLocalPort()))) {
            KafkaTestTopic topic = KafkaTestTopic.on(broker, SHAPE);

            awaitFailure(() -> topic.open(SHORT).close(), "; check advertised.listeners");
            awaitFailure(() -> examine(topic, SHORT), "; check advertised.listeners");
        }
    }

    @Test
    void aClosedPortIsNotBlamedOnTheAdvertisedAddress() throws IOException {
        try (Socket closed = closedPort()) {
            KafkaAddress address = KafkaAddress.of(BackendUri.parse("kafka://127.0.0.1:" + closed.getLocalPort()));

            assertThatThrownBy(() -> KafkaBackend.open(address, SHORT, TimeSource.system()))
                    .hasMessageStartingWith("Kafka cannot be reached");
        }
    }

    /** A broker that is only slow has responded at its advertised address, although no request has succeeded yet. */
    @Test
    void aBrokerThatHasRespondedAtItsAdvertisedAddressIsNotBlamed() throws Exception {
        FirstContact contact = new FirstContact();
        String broker = KafkaTestTopic.onSharedBroker("").broker();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            ((ClusterResourceListener) contact.serializer()).onUpdate(new ClusterResource("listed"));
            Await.get(admin.describeCluster().nodes());

            assertThat(contact.stoppedAtAdvertisedAddresses(admin)).isFalse();
        }
    }

    @Test
    void aTopicThatThePolicyRefusesIsALastingFailure() {
        try (TestServer broker = TestServers.own(
                KafkaLaunchConfig.PLAIN.with("create.topic.policy.class.name=" + CappedRetention.class.getName()))) {
            KafkaTestTopic topic = KafkaTestTopic.on(broker, SHAPE);

            assertRefusedByPolicy(() -> topic.open(Await.EVENTUALLY).close());
            assertRefusedByPolicy(() -> examine(topic, Await.EVENTUALLY));
        }
    }

    private static void assertRefusedByPolicy(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageStartingWith("A policy of the Kafka cluster refuses")
                .hasMessageContaining("Retention is capped at a week.");
    }
}
