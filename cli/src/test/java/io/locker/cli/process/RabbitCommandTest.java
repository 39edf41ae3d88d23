package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on RabbitMQ: only the address is another. */
@Tag("slow")
final class RabbitCommandTest extends ServerBackendCommandTest {
    private final TestServer server = TestServers.shared(RabbitLaunchConfig.PLAIN);

    @Override
    String at() {
        return server.url();
    }

    @Test
    void oncePerWorksWithoutAClockInTheBackend() {
        assertRunsOncePerPeriod();
    }

    @Test
    void aWrongPasswordIsReportedButNotPrinted() {
        TestProcess locker = locker("ls", "--at", server.url().replace("guest:guest", "guest:geheim"));

        assertThat(locker.exitCode()).isEqualTo(69);
        assertThat(locker.err())
                .startsWith("locker: Authentication with RabbitMQ failed; check the user name and password.")
                .doesNotContain("geheim");
        assertThat(locker.err().lines()).hasSize(1);
    }

    @Test
    void aKilledRunDoesNotStopLaterOnes() {
        assertPassesKilledRuns();
    }
}
