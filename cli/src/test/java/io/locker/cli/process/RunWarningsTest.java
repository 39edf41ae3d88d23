package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code locker run} says to a user who expects the behaviour of {@code flock}, or that of a pause. */
@Tag("ci")
final class RunWarningsTest extends CommandTest {
    private final String locker = Installation.shared().quoted();

    private Map<String, String> defaultStore() {
        return Map.of("LOCKER_AT", "", "XDG_STATE_HOME", "", "JAVA_TOOL_OPTIONS", "-Duser.home=" + file("home"));
    }

    private TestProcess finish(List<String> command, Map<String, String> environment) {
        TestProcess process = start(command, environment, Redirect.PIPE);
        process.awaitEnd();
        return process;
    }

    @Test
    void aProcessSubstitutionGetsOneWarning() {
        TestProcess run = finish(List.of("bash", "-c", locker + " run a -- true <(:) --file=<(:)"), Map.of());

        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).contains("no file descriptor above 2", "<(...)").hasLineCount(1);
    }

    @Test
    void aLockFileInTheDefaultStoreGetsAWarningInATerminal() {
        String command = locker + " run backup.lock -- true";

        assertThat(finish(withTerminal(command), defaultStore()).out()).contains("belongs to this user alone", "--at");
        assertThat(finish(withTerminal(command), Map.of()).out()).isEmpty();
        assertThat(finish(List.of("sh", "-c", command), defaultStore()).err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/var/lock/backup.lock", "--once-per 20h report"})
    void aRunThatMustExcludeOthersNeedsAnAddress(String words) {
        TestProcess refused = finish(List.of("sh", "-c", locker + " run " + words + " -- echo ran"), defaultStore());

        assertThat(refused.exitCode()).isEqualTo(64);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains("needs an address", "--at file:");
        assertThat(finish(List.of("sh", "-c", locker + " run --at file: " + words + " -- echo ran"), defaultStore())
                        .out())
                .isEqualTo("ran\n");
    }

    @Test
    void theReadmesFirstCommandNeedsNoAddress() {
        String command = locker + " run hello -- sh -c 'echo \"I hold $LOCKER_NAME\"'";

        assertThat(finish(List.of("sh", "-c", command), defaultStore()).out()).isEqualTo("I hold hello\n");
    }

    @Test
    void aUserWithoutADefaultStoreIsToldOfAt() throws IOException {
        Files.writeString(file("home"), "a file in its place");

        TestProcess run = finish(List.of("sh", "-c", locker + " run a -- true"), defaultStore());

        assertThat(run.exitCode()).isEqualTo(69);
        assertThat(run.err())
                .contains("--at", "path=" + file("home/.local/state/locker"))
                .hasLineCount(1);
    }

    @Test
    void aStoreThatTheDefaultWouldLeaveBehindIsNamed() {
        assertThat(run("--at", "file:" + file("state/locker"), "a", "--", "true")
                        .exitCode())
                .isZero();
        Map<String, String> environment = new HashMap<>(defaultStore());
        environment.put("XDG_STATE_HOME", file("state").toString());

        for (String words : List.of(" run a -- true", " ls")) {
            TestProcess refused = finish(List.of("sh", "-c", locker + words), environment);

            assertThat(refused.exitCode()).isEqualTo(78);
            assertThat(refused.err()).contains("--at", "other=" + file("state/locker"));
        }
        assertThat(file("home")).doesNotExist();
    }

    @Test
    void aPauseThatDoesNotApplyIsReportedAndTheJobRuns() {
        String notice = "does not apply";
        assertThat(run("--history", "job", "--", "true").exitCode()).isZero();
        TestProcess pause = locker("jobs", "--pause", "job");
        assertThat(pause.exitCode()).isZero();
        assertThat(pause.err()).contains(notice, "--once-per");

        TestProcess recorded = run("--quiet", "--overdue-after", "2h", "job", "--", "echo", "ran");
        assertThat(recorded.exitCode()).isZero();
        assertThat(recorded.out()).isEqualTo("ran\n");
        assertThat(recorded.err()).contains(notice).hasLineCount(1);
        assertThat(finish(withTerminal(locker + " run job -- echo ran"), Map.of())
                        .out())
                .contains(notice)
                .endsWith("ran\r\n");
    }
}
