package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendUri;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

/** Tests which of RabbitMQ's failures count as transient. */
final class RabbitErrorsTest {
    private static boolean mayPass(Throwable failure) {
        RabbitAddress location = RabbitAddress.of(BackendUri.parse("rabbitmq://localhost"), null);
        return RabbitErrors.unreachable(failure, location) instanceof BackendUnavailableException away
                && away.mayPass();
    }

    @Test
    void anUnreachableBrokerIsATransientFailure() {
        assertThat(mayPass(new ConnectException("Connection refused"))).isTrue();
        assertThat(mayPass(new PossibleAuthenticationFailureException("hung up")))
                .isTrue();
    }

    @Test
    void aWrongPasswordIsAPermanentFailure() {
        assertThat(mayPass(new AuthenticationFailureException("ACCESS_REFUSED")))
                .isFalse();
    }
}
