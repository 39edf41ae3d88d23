package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.LoginBackoff;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import java.time.Duration;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

/** Which faults of Kafka are waited for. */
final class KafkaErrorsTest {
    private final KafkaErrors errors = new KafkaErrors(
            KafkaAddress.of(BackendUri.parse("kafka://localhost")),
            Duration.ofSeconds(1),
            new LoginBackoff(TimeSource.system()));

    @Test
    void brokersThatAreAwayAreWaitedFor() {
        assertThat(errors.unavailable(new TimeoutException("no node")).mayPass())
                .isTrue();
        assertThat(errors.unavailable(new NotEnoughReplicasException("one of two"))
                        .mayPass())
                .isTrue();
    }

    @Test
    void whatLastsIsNot() {
        assertThat(errors.unavailable(new SaslAuthenticationException("wrong password"))
                        .mayPass())
                .isFalse();
        assertThat(errors.unavailable(new TopicAuthorizationException("locker")).mayPass())
                .isFalse();
    }
}
