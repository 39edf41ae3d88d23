package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.NotPermittedException;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.access.Credentials;
import io.locker.server.remote.ScriptedServer;
import io.locker.spi.TimeSource;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the requests with which a node warms up its code. */
@Tag("ci")
final class WarmUpTest {
    @Test
    void eachRoundIsGrantedAndEveryEighthHandsTheLockOver() {
        assertThat(WarmUp.run(TimeSource.system(), Duration.ofMinutes(2), 16)).isEqualTo(18);
    }

    @Test
    void theWarmUpStopsAtItsTimeLimit() {
        assertThat(WarmUp.run(TimeSource.system(), Duration.ofMillis(20), Integer.MAX_VALUE))
                .isLessThan(Integer.MAX_VALUE);
    }

    @Test
    void theWarmUpPortAdmitsOneClientAndNoAdministrator() {
        ScriptedServer engine = new ScriptedServer();
        ClientAuthenticator port = new WarmUp.FirstClientOnly(engine);
        Credentials anybody = new Credentials("127.0.0.1", null, null);

        assertThatThrownBy(() -> port.requireAdministrator(anybody)).isInstanceOf(NotPermittedException.class);
        assertThat(port.admit(anybody)).isSameAs(engine);
        assertThatThrownBy(() -> port.admit(anybody)).isInstanceOf(NotPermittedException.class);
    }
}
