package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits of the broker. */
@Tag("ci")
final class RabbitLimitsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "access to vhost '/' refused for user 'me': connection limit (1) is reached | true",
                "connection refused for user 'me': user connection limit (1) is reached | true",
                "number of channels opened for user 'me' has reached the maximum allowed user limit of (1) | true",
                "vhost limit not found | false"
            })
    void aBrokerLimitIsTransientButAWrongVirtualHostIsNot(String said, boolean mayPass) {
        AMQP.Connection.Close close = new AMQP.Connection.Close.Builder()
                .replyCode(AMQP.NOT_ALLOWED)
                .replyText("NOT_ALLOWED - " + said)
                .build();

        assertThat(RabbitErrors.unreachable(
                        new ShutdownSignalException(true, false, close, this),
                        RabbitAddress.of(BackendUri.parse("rabbitmq://localhost"), null)))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isEqualTo(mayPass));
    }

    @Test
    void aStreamMayKeepMoreThanTwentySegmentsOfMaximumSize() {
        try (RabbitTestStream stream = RabbitTestStream.shared();
                LogBackend log = RabbitTestStream.open(stream.uri() + "&maxBytes=100000000000", Await.SOON)) {
            assertThat(log.append("entry")).isPositive();
        }
    }
}
