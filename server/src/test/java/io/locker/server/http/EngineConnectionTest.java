package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Two copies of one request, on threads that overtake each other. */
final class EngineConnectionTest {
    private static final ClaimId CLAIM = new ClaimId("session", 1);
    private static final List<Command> COMMANDS = List.of(new Command.Heartbeat("session"));

    @AutoClose
    private final EngineConnection connection = new EngineConnection(Duration.ofHours(1), over -> {});

    private static final class Request implements SessionListener {
        @Override
        public EventExecutor loop() {
            return GlobalEventExecutor.INSTANCE;
        }

        @Override
        public void happened(Event event) {}

        @Override
        public void ended(EngineUnavailableException why) {}

        @Override
        public void replaced() {}
    }

    @Test
    void aReplacedRequestSendsNothingEvenAfterItsSuccessorHasEnded() {
        Request first = new Request();
        Request second = new Request();
        connection.listen(CLAIM, first);
        connection.listen(CLAIM, second);

        assertThat(connection.executeAsListener(CLAIM, first, COMMANDS)).isEmpty();
        assertThat(connection.executeAsListener(CLAIM, second, COMMANDS)).hasSize(1);
        connection.leave(CLAIM, second);
        assertThat(connection.executeAsListener(CLAIM, first, COMMANDS)).isEmpty();
    }
}
