package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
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
