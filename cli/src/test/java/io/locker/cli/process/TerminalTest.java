package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command on a terminal, which {@code script} plays. */
@Tag("ci")
final class TerminalTest extends CommandTest {
    private static final String ERASE = "\r\u001b[K";

    private TestProcess onTerminal(String command, Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(Map.of("TERM", "xterm", "COLUMNS", "120"));
        all.putAll(environment);
        return start(withTerminal(command), all, Redirect.PIPE);
    }

    private static String locker(String words) {
        return Installation.shared().quoted() + " " + words;
    }

    @Nested
    class Waiting {

        @Test
        void rewritesOneStatusLineAndErasesItAtTheEnd() {
            TestProcess holder = hold("a");
            TestProcess waiting = onTerminal(locker("run a -- echo mine"), Map.of());
            waiting.awaitOut(ERASE + "locker: 1st in line, held by ");
            Await.until("the line to be written again as time goes by", () -> timesErased(waiting) > 2);
            holder.signal("TERM");
            assertThat(waiting.exitCode()).isZero();
            assertThat(waiting.out()).endsWith(ERASE + "mine\r\n");
            assertThat(waiting.out().split("\n", -1))
                    .as("the line and what follows")
                    .hasSize(2);
        }

        private static int timesErased(TestProcess waiting) {
            return waiting.out().split(Pattern.quote(ERASE), -1).length - 1;
        }

        @Test
        void writesPlainLinesIfTheTerminalCannotRewriteOne() {
            hold("a");
            TestProcess waiting = onTerminal(locker("run --wait 2s a -- echo mine"), Map.of("TERM", "dumb"));
            assertThat(waiting.exitCode()).isEqualTo(75);
            assertThat(waiting.out())
                    .startsWith("locker: Waiting for the lock. name=a: 1st in line")
                    .doesNotContain("\u001b");
        }

        @Test
        @EnabledOnOs(OS.LINUX)
        void writesOnePlainLineInTheBackground() {
            hold("a");
            String job = "bash -mc '" + locker("run --wait 3s a -- echo mine") + " & wait $!'";
            TestProcess waiting = onTerminal(job, Map.of());
            assertThat(waiting.exitCode()).isEqualTo(75);
            assertThat(waiting.out())
                    .containsOnlyOnce("locker: Waiting for the lock. name=a: 1st in line")
                    .doesNotContain("\u001b");
        }

        @Test
        void cutsTheLineToTheWidthOfTheTerminal() {
            hold("a");
            TestProcess waiting = onTerminal(locker("run --wait 100ms a -- echo mine"), Map.of("COLUMNS", "24"));
            assertThat(waiting.exitCode()).isEqualTo(75);
            assertThat(waiting.out()).startsWith(ERASE + "locker: 1st in line, h…" + ERASE);
        }
    }

    @Nested
    class ItsWidth {

        @ParameterizedTest
        @CsvSource({"20, 'locker: 1st in lin…'", "24, 'locker: 1st in line, h…'", "0, 'locker: 1st in line, held by '"})
        void isQueriedIfTheEnvironmentLacksIt(int columns, String shown) {
            hold("a");
            String narrow = "stty cols " + columns + "; " + locker("run --wait 100ms a -- echo mine");
            TestProcess waiting = onTerminal(narrow, Map.of("COLUMNS", ""));
            assertThat(waiting.exitCode()).isEqualTo(75);
            assertThat(waiting.out()).startsWith(ERASE + shown).contains(shown.endsWith("…") ? shown + ERASE : shown);
        }
    }

    @Nested
    class Keys {

        @Test
        void reachTheChildOnce() {
            IgnoredSignals.assumeHeard("INT");
            String script = "trap 'echo got INT' INT; echo held; read line; read line; echo end";
            TestProcess run = onTerminal(locker("run a -- bash -c \"" + script + "\""), Map.of());
            awaitWitness(run.awaitOut("held"));
            run.type("\u0003");
            run.awaitOut("got INT");
            run.type("x\ny\n");
            run.awaitOut("end");
            assertThat(run.out().split("got INT", -1)).hasSize(2);
        }
    }

    @Nested
    class ThatIsClosed {

        @Test
        void theChildGetsOneHangUpSignal() throws IOException {
            IgnoredSignals.assumeHeard("HUP");
            Path told = Files.createFile(file("told"));
            String script = "trap 'echo HUP >>" + told + "' HUP; echo held; while :; do sleep 0.05; done";
            TestProcess run = onTerminal(locker("run a -- bash -c \"" + script + "\""), Map.of());
            awaitWitness(run.awaitOut("held"));
            List<ProcessHandle> all = run.descendants();
            try {
                run.signal("KILL");
                Await.until("the child to be told", () -> lines(told) > 0);
                Await.always(Duration.ofSeconds(1), "it is told once", () -> lines(told) == 1);
            } finally {
                all.forEach(ProcessHandle::destroyForcibly);
            }
        }

        private static int lines(Path file) {
            try {
                return Files.readAllLines(file).size();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Nested
    class Colours {

        @Test
        void canBeTurnedOff() {
            TestProcess help = onTerminal(locker("help"), Map.of("NO_COLOR", "1"));
            assertThat(help.exitCode()).isZero();
            assertThat(help.out()).contains("Usage:").doesNotContain("\u001b");
        }
    }
}
