package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code locker top} on a pseudo-terminal, under a shell that does not repair the terminal's mode. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
final class TopTerminalTest extends CommandTest {
    private static final String ENTER = "\u001b[?1049h";
    private static final String LEAVE = "\u001b[?7h\u001b[?25h\u001b[?1049l";

    /** {@code report} prints the last exit code, and whether the mode is the original one. */
    private static final String PRELUDE = """
            stty rows 20 cols 68
            original=$(stty -g)
            report() {
                code=$?
                [ "$(stty -g)" = "$original" ] && echo "$1 $code restored" || echo "$1 $code changed"
            }
            trap : INT
            """;

    /**
     * Puts an {@code stty} on the path that signals the job as Ctrl-Z does, in the first call whose arguments match a
     * pattern. With {@code COLUMNS}, the launcher makes no call of its own.
     */
    private static final String CTRL_Z_IN_STTY = """
            mkdir bin
            cat >bin/stty <<END
            #!/bin/sh
            case "\\$*" in PATTERN) mkdir signalled 2>/dev/null && kill -s TSTP 0 ;; esac
            exec $(command -v stty) "\\$@"
            END
            chmod +x bin/stty
            set -m; COLUMNS=68 PATH=$PWD/bin:$PATH TOP; report stopped; read line; fg; report ended
            """;

    private Locker client;

    @BeforeEach
    void holdALock() throws InterruptedException {
        client = Locker.open(
                at(),
                LockerOptions.defaults()
                        .withHolder("warehouse-17.example:123456")
                        .withRequestTimeout(Await.SOON));
        client.lock("a").acquire();
    }

    @AfterEach
    void release() {
        client.close();
    }

    /** Runs a script in which TOP stands for the command. */
    private TestProcess startShell(String script) throws IOException {
        String top = Installation.shared().quoted() + " top";
        Files.writeString(file("script"), PRELUDE + script.replace("TOP", top) + "\n");
        List<String> command = withTerminal("exec sh " + file("script"));
        return start(command, Map.of("TERM", "xterm"), Redirect.PIPE);
    }

    /** Runs such a script, and waits for the first list. */
    private TestProcess shell(String script) throws IOException {
        TestProcess shell = startShell(script);
        Await.until(FILLS_CACHE, "the list", () -> shell.out().contains("HOLDER"));
        return shell;
    }

    /** Returns the id that the script has written to the file {@code pid}. */
    private long pid() throws IOException {
        return Long.parseLong(Files.readString(file("pid")).strip());
    }

    private static void awaitScreens(TestProcess shell, int count) {
        Await.until("screen " + count, () -> {
            String[] screens = shell.out().split(Pattern.quote(ENTER), -1);
            return screens.length > count && screens[count].contains("HOLDER");
        });
    }

    @ParameterizedTest
    @CsvSource({"q, 0", "Ctrl-C, 130", "TERM, 143", "HUP, 129", "ALRM, 142"})
    void everyWayOutRestoresTheTerminal(String way, int exitCode) throws IOException {
        IgnoredSignals.assumeHeard(way.equals("Ctrl-C") ? "INT" : way.equals("q") ? "TERM" : way);
        TestProcess shell = shell("sh -c 'echo $$ >pid; exec TOP'; report ended");

        switch (way) {
            case "q" -> shell.type("xq");
            case "Ctrl-C" -> shell.type("\u0003");
            default -> Signals.send(way, pid());
        }

        assertThat(shell.exitCode()).isZero();
        assertThat(shell.out())
                .endsWith(LEAVE + "ended " + exitCode + " restored\r\n")
                .contains("(pid 123…");
    }

    @Test
    void ctrlZGivesTheTerminalBackAndFgResumes() throws IOException {
        TestProcess shell =
                shell("set -m; TOP; report first; read line; fg; report second; read line; fg; report ended");

        for (String stop : List.of("first", "second")) {
            shell.type("\u001a");
            shell.awaitOut(stop + " 148 restored");
            assertThat(shell.out().lastIndexOf(LEAVE)).isGreaterThan(shell.out().lastIndexOf("HOLDER"));
            shell.type("\n");
            awaitScreens(shell, stop.equals("first") ? 2 : 3);
        }
        shell.type("q");

        assertThat(shell.exitCode()).isZero();
        assertThat(shell.out()).endsWith(LEAVE + "ended 0 restored\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-g", "-icanon*", "size"})
    void ctrlZDuringACallOfSttyIsNotLost(String arguments) throws IOException {
        TestProcess shell = startShell(CTRL_Z_IN_STTY.replace("PATTERN", arguments));

        resumeAndQuit(shell);
        assertThat(file("signalled")).exists();
    }

    @Test
    void aSecondCtrlZBeforeTheStopDoesNotStopTopAgain() throws IOException {
        // Only a saved mode has colons, so the second signal arrives while top restores it.
        TestProcess shell = shell(CTRL_Z_IN_STTY.replace("PATTERN", "*:*"));

        shell.type("\u001a");

        resumeAndQuit(shell);
        assertThat(file("signalled")).exists();
    }

    private void resumeAndQuit(TestProcess shell) {
        shell.awaitOut("stopped 148 restored");
        shell.type("\n");
        awaitScreens(shell, 2);
        shell.type("q");

        assertThat(shell.exitCode()).isZero();
        assertThat(shell.out()).endsWith(LEAVE + "ended 0 restored\r\n");
    }

    @Test
    void underAWrapperTopNeverStopsAlone() throws IOException {
        Files.writeString(file("inner"), "echo $$ >pid; exec \"$@\"\n");
        TestProcess shell = shell("set -m; sh -c 'sh inner TOP; :'; report stopped; read line; fg; report ended");

        Signals.send("TSTP", pid());

        resumeAndQuit(shell);
    }

    @Test
    void afterCtrlZUnderAWrapperTheOriginalModeComesBack() throws IOException {
        // The wrapper stops at once, so fg may precede the stop of top, and is then needed twice.
        TestProcess shell =
                shell("set -m; sh -c 'TOP; :'; read line; while fg; [ $? -gt 128 ]; do :; done; report ended");

        shell.type("\u001a");
        shell.awaitOut(LEAVE);
        shell.type("\n");
        awaitScreens(shell, 2);
        shell.type("q");

        assertThat(shell.exitCode()).isZero();
        assertThat(shell.out()).endsWith("ended 0 restored\r\n");
    }

    @Test
    void aKilledHelperShellIsReplaced() throws IOException {
        TestProcess shell =
                shell("set -m; sh -c 'echo $$ >pid; exec TOP'; report stopped; read line; fg; report ended");

        assertThat(ProcessHandle.of(pid()).orElseThrow().children())
                .filteredOn(child -> child.info().commandLine().orElse("").contains("stty $request"))
                .singleElement()
                .matches(ProcessHandle::destroyForcibly);
        // Earlier frames may have been measured by the old helper.
        int frames = frames(shell);
        Await.until("three more frames", () -> frames(shell) >= frames + 3);
        shell.type("\u001a");

        resumeAndQuit(shell);
    }

    private static int frames(TestProcess shell) {
        return shell.out().split("HOLDER", -1).length - 1;
    }

    @Test
    void withoutAWorkingSttyQAndEnterQuit() throws IOException {
        TestProcess shell =
                shell("mkdir bin; echo 'exit 1' >bin/stty; chmod +x bin/stty; PATH=$PWD/bin:$PATH TOP; report ended");

        shell.type("q\n");

        shell.awaitOut("ended 0 restored");
    }

    @Test
    void ctrlZWithoutJobControlDoesNotHang() throws IOException {
        TestProcess shell = shell("TOP; report ended");

        shell.type("\u001a");
        awaitScreens(shell, 2);
        shell.type("q");

        shell.awaitOut("ended 0 restored");
    }

    @Test
    void inTheBackgroundTopLeavesTheTerminalModeUnchanged() throws IOException {
        TestProcess shell = shell("set -m; TOP & read line; report running; kill $!; wait $!; report ended");

        shell.type("\n");

        shell.awaitOut("running 0 restored").awaitOut("ended 143 restored");
    }
}
