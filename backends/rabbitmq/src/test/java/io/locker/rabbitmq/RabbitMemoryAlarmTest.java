package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a broker that blocks publishers during a memory alarm. */
@Tag("slow")
final class RabbitMemoryAlarmTest {
    private static final Duration SHORT = Duration.ofSeconds(2);

    private final RabbitControl control = new RabbitControl();

    @Test
    void anAppendFailsDuringTheAlarmAndSucceedsAfterIt() throws Exception {
        try (TestServer server = TestServers.own(control.launchConfig());
                LogBackend log = RabbitTestStream.open(server.url(), SHORT)) {
            log.append("a");
            control.raiseMemoryAlarm(server);

            assertThatThrownBy(() -> log.append("b"))
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageStartingWith("RabbitMQ did not respond in time.")
                    .hasMessageEndingWith("alarm=low on memory");
            assertThatThrownBy(() -> log.append("c"))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessage("RabbitMQ is blocking publishers because of a resource alarm. alarm=low on memory");

            control.clearMemoryAlarm(server);
            Await.until("messages are taken again", () -> isTaken(log));
        }
    }

    private static boolean isTaken(LogBackend log) {
        try {
            return log.append("d") > 0;
        } catch (LockException e) {
            return false;
        }
    }
}
