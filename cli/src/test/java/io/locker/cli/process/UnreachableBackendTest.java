package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The time to wait is also for a place that is not responding. */
@Tag("ci")
final class UnreachableBackendTest extends CommandTest {
    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN.with("--requirepass", "right"));

    @AfterEach
    void endServer() {
        server.close();
    }

    @Override
    String at() {
        return "redis://:right@127.0.0.1:" + server.port() + "?maxGrantPause=1s";
    }

    @Test
    void aRunThatMayWaitOutlastsARestartOfTheBackend() {
        server.kill();
        List<TestProcess> waiting =
                List.of(run("--wait", "5m", "a", "--", "echo", "mine"), locker("wait", "--timeout", "5m", "b"));
        for (TestProcess one : waiting) {
            one.awaitErr("The backend is not responding; retrying.");
        }

        server.restart();

        for (TestProcess one : waiting) {
            assertThat(one.exitCode()).as(one.err()).isZero();
        }
        assertThat(waiting.get(0).out()).isEqualTo("mine\n");
    }

    @Test
    void aRunThatMayNotWaitFails() {
        server.kill();

        TestProcess run = run("--no-wait", "a", "--", "true");

        assertThat(run.exitCode()).isEqualTo(69);
        assertThat(run.err().lines()).hasSize(1);
    }

    @Test
    void aPermanentFailureIsReportedAtOnce() {
        String wrong = at().replace("right", "wrong");

        // Nobody awaits five minutes here.
        assertThat(run("--at", wrong, "--wait", "5m", "a", "--", "true").exitCode())
                .isEqualTo(69);
    }

    @Test
    void aSignalEndsTheWaitForTheBackend() {
        server.kill();
        TestProcess run = run("--wait", "5m", "a", "--", "true").awaitErr("is not responding");

        run.signal("TERM");

        assertThat(run.exitCode()).isEqualTo(143);
    }

    @Test
    void aWaiterQueuesAgainAfterARestart() {
        TestProcess holder = hold("a");
        TestProcess waiting =
                runWithShortLease("--wait", "5m", "a", "--", "echo", "mine").awaitErr(" in line");
        server.kill();
        waiting.awaitErr("The position in the queue was lost; rejoining at the end.");
        holder.signal("TERM");

        server.restart();

        assertThat(waiting.exitCode()).as(waiting.err()).isZero();
        assertThat(waiting.out()).isEqualTo("mine\n");
    }
}
