package io.locker.testsupport.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.testkit.Await;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.opentest4j.TestAbortedException;

@Tag("ci")
final class TestServerTest {

    /** A kind of which nobody has a program. */
    private record MissingProgramLauncher() implements ServerLaunchConfig {
        @Override
        public String name() {
            return "nobodys";
        }

        @Override
        public List<String> programs() {
            return List.of("nobodys-server", "/usr/lib/nobodys/*/bin/server");
        }

        @Override
        public List<String> command(ServerInstance instance) {
            return List.of("false");
        }

        @Override
        public String url(int port) {
            return "nobodys:" + port;
        }
    }

    @Test
    void aServerServesUntilItIsKilledAndAgainAfterwards() {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN)) {
            assertThat(RedisLaunchConfig.PLAIN.isReady(server.port())).isTrue();

            server.kill();
            assertThat(RedisLaunchConfig.PLAIN.isReady(server.port())).isFalse();
            assertThat(server.isAlive()).isFalse();

            server.restart();
            assertThat(RedisLaunchConfig.PLAIN.isReady(server.port())).isTrue();
        }
    }

    @Test
    void aFrozenServerAnswersNothing() {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN)) {
            server.freeze();
            assertThat(server.isAlive()).isTrue();
            assertThat(RedisLaunchConfig.PLAIN.isReady(server.port())).isFalse();

            server.thaw();
            Await.until("it answers again", () -> RedisLaunchConfig.PLAIN.isReady(server.port()));
        }
    }

    @Test
    void nothingIsLeftOfAClosedServer() {
        TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
        server.close();

        assertThat(server.isAlive()).isFalse();
        assertThat(Files.exists(server.directory())).isFalse();
    }

    @Test
    void theSharedServerIsTheSameForAll() {
        assertThat(TestServers.shared(RedisLaunchConfig.PLAIN)).isSameAs(TestServers.shared(RedisLaunchConfig.PLAIN));
        assertThat(TestServers.table()).anyMatch(line -> line.startsWith("redis "));
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "LOCKER_TEST_HIDE",
            matches = ".*all.*",
            disabledReason = "then that is the reason why it is missing")
    void aMissingServerSkipsTheTestWithTheReason() {
        assertThatThrownBy(() -> TestServers.own(new MissingProgramLauncher()))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContaining("LOCKER_TEST_NOBODYS");
    }

    @Test
    void aServerThatEndsAtItsStartSaysWhy() {
        Programs.need("redis", RedisLaunchConfig.PLAIN.programs().toArray(String[]::new));
        ServerLaunchConfig refused = RedisLaunchConfig.PLAIN.with("--no-such-option", "1");

        assertThatThrownBy(() -> TestServers.own(refused))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no-such-option");
    }
}
