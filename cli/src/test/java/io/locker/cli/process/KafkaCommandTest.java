package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on Kafka: only the address is another. */
@Tag("slow")
final class KafkaCommandTest extends ServerBackendCommandTest {
    private final TestServer server = TestServers.shared(KafkaLaunchConfig.PLAIN);

    @Override
    String at() {
        return server.url() + "/commands?replication=1&partitions=2";
    }

    @Test
    void anUnreachableBrokerIsReportedInOneSentenceInTime() throws Exception {
        int port = TestServers.freePort();

        TestProcess locker = run("--at", "kafka://127.0.0.1:" + port, "a", "--", "true");

        // Kafka's client would give up only after a minute.
        assertThat(locker.exitCode(Duration.ofSeconds(50))).isEqualTo(69);
        assertThat(locker.err())
                .startsWith("locker: Kafka cannot be reached, or did not respond in time. servers=127.0.0.1:" + port)
                .contains("timeout=5000ms");
        assertThat(locker.err().lines()).hasSize(1);
    }

    @Test
    void aKilledRunDoesNotStopLaterOnes() {
        assertPassesKilledRuns();
    }
}
