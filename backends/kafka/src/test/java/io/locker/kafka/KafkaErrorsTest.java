package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.credentials.LoginBackoff;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

/** Tests which of Kafka's failures count as transient. */
final class KafkaErrorsTest {
    private final KafkaErrors errors = new KafkaErrors(
            KafkaAddress.of(BackendUri.parse("kafka://localhost")),
            Duration.ofSeconds(1),
            new LoginBackoff(TimeSource.system()));

    @Test
    void unreachableBrokersAreATransientFailure() {
        assertThat(errors.unavailable(new TimeoutException("no node")).mayPass())
                .isTrue();
        assertThat(errors.unavailable(new NotEnoughReplicasException("one of two"))
                        .mayPass())
                .isTrue();
    }

    @Test
    void aFailedHandshakeSaysWhatCouldNotBeVerified() {
        SSLHandshakeException reason = new SSLHandshakeException("No name matching one found");

        assertThat(errors.unavailable(new SslAuthenticationException("SSL handshake failed", reason)))
                .hasMessageContaining("check ca, cert and key")
                .hasMessageContaining("why=\"No name matching one found\"");
    }

    @Test
    void authenticationAndAuthorizationFailuresArePermanent() {
        assertThat(errors.unavailable(new SaslAuthenticationException("wrong password"))
                        .mayPass())
                .isFalse();
        assertThat(errors.unavailable(new TopicAuthorizationException("locker")).mayPass())
                .isFalse();
    }
}
