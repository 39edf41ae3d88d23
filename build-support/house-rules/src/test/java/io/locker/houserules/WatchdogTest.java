package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs {@code .ci/watchdog} on shell scripts that stand in for Maven. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
final class WatchdogTest {
    private static final int MAY_RESTART = 124;
    private static final int MUST_FAIL = 1;
    private static final String WATCHDOG =
            Path.of("../../.ci/watchdog").toAbsolutePath().toString();

    private static int exitCodeAfter(String silentSeconds, String script) {
        Programs.need("pgrep", "pgrep");
        // CI would report these staged hangs as hangs of the build.
        return TestProcess.command(WATCHDOG, silentSeconds, "bash", "-c", script)
                .environment("WATCHDOG_STACKS", "/dev/null")
                .run()
                .exitCode();
    }

    @Test
    void aBuildThatEndsKeepsItsExitCode() {
        assertThat(exitCodeAfter("100", "exit 7")).isEqualTo(7);
    }

    @Test
    void aBuildThatHangsOutsideTheTestsMayBeRestarted() {
        assertThat(exitCodeAfter("1", "exec sleep 100")).isEqualTo(MAY_RESTART);
    }

    @Test
    void aBuildThatHangsInATestFails() {
        assertThat(exitCodeAfter("5", "(exec -a surefirebooter bash -c 'sleep 100; exit') & wait"))
                .isEqualTo(MUST_FAIL);
    }

    @Test
    void aBuildThatHangsAfterAnErrorFails() {
        assertThat(exitCodeAfter("5", "echo '[ERROR] Tests run: 1, Failures: 1'; exec sleep 100"))
                .isEqualTo(MUST_FAIL);
    }
}
