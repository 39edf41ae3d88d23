package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code locker demo}, with the processes that it starts and freezes. */
@Tag("ci")
final class DemoCommandTest extends CommandTest {
    private static final Duration WHOLE = Duration.ofMinutes(2);
    private static final Path RECORDED = Path.of("../docs/demo.jsonl").toAbsolutePath();

    /** Starts a demo whose directory is made where the test can see it. */
    private TestProcess demo(String... words) {
        List<String> command = new ArrayList<>(Installation.shared().command());
        command.add("demo");
        command.addAll(List.of(words));
        Map<String, String> here = Map.of("LOCKER_JAVA_OPTIONS", "-Djava.io.tmpdir=" + directory);
        return start(command, here, Redirect.from(new File("/dev/null")));
    }

    private void assertNothingIsLeft() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.map(file -> String.valueOf(file.getFileName()))).noneMatch(name -> name.contains("demo"));
        }
    }

    @Nested
    class ANewRun {

        @Test
        void hasTheOutcomesOfTheRecordedRun() throws IOException {
            TestProcess demo = demo("--json", "--svg", "picture");
            assertThat(demo.exitCode(WHOLE)).as(demo.out() + demo.err()).isZero();
            for (int act = 1; act <= 4; act++) {
                assertThat(story(act, demo.out()))
                        .as("act " + act)
                        .isEqualTo(story(act, Files.readString(RECORDED)))
                        .isNotEmpty();
            }
            assertThat(file("picture")).content().startsWith("<svg").endsWith("</svg>\n");
            assertNothingIsLeft();
        }

        /** What happened, as far as it does not depend on who is faster. */
        private static List<String> story(int act, String events) {
            Stream<String> lines = events.lines().filter(line -> line.startsWith("{\"act\":" + act + ","));
            return switch (act) {
                case 1 -> lines.map(line -> field("event", line)).sorted().toList();
                case 4 -> lines.map(line -> field("event", line)).toList();
                default ->
                    lines.map(line -> field("who", line) + " " + field("event", line))
                            .toList();
            };
        }

        private static String field(String name, String line) {
            return line.replaceFirst(".*\"" + name + "\":\"([^\"]*)\".*", "$1");
        }

        @Test
        void leavesNoProcessOrFileWhenItIsTerminatedMidway() throws IOException {
            TestProcess demo = demo("--json", "--act", "2").awaitOut("asleep");
            List<ProcessHandle> people = demo.descendants();
            assertThat(people).isNotEmpty();
            demo.signal("TERM");
            assertThat(demo.exitCode()).isEqualTo(143);
            Await.until("all to end", () -> people.stream().noneMatch(ProcessHandle::isAlive));
            assertNothingIsLeft();
        }
    }

    @Nested
    class ARecordedRun {

        @Test
        void isShownInPlainLinesWithoutATerminal() {
            TestProcess demo = demo("--replay", RECORDED.toString(), "--act", "3");
            assertThat(demo.exitCode()).as(demo.err()).isZero();
            assertThat(demo.out())
                    .contains("\nAct 3: ", "falls asleep", "refused: token 1 is older than 2")
                    .doesNotContain("\u001b", "Act 4");
        }

        @Test
        void isShownInLanesOnATerminal() {
            TestProcess demo = onTerminal(Map.of("TERM", "xterm", "COLUMNS", "80"));
            assertThat(demo.exitCode()).isZero();
            assertThat(demo.out()).contains("\u001b[32m█");
            assertThat(demo.out().replaceAll("\u001b\\[[0-9]*m", "").lines())
                    .allMatch(line -> line.length() < 80)
                    .anyMatch(line -> line.matches(" +Alice +Bob +the locker"));
        }

        @Test
        void omitsColoursOnRequest() {
            TestProcess demo = onTerminal(Map.of("TERM", "xterm", "COLUMNS", "80", "NO_COLOR", "1"));
            assertThat(demo.exitCode()).isZero();
            assertThat(demo.out()).contains("Act 1: ").doesNotContain("\u001b");
            assertThat(demo.out().lines()).allMatch(line -> line.length() < 80);
        }

        private TestProcess onTerminal(Map<String, String> environment) {
            String command = Installation.shared().quoted() + " demo --replay \"" + RECORDED + "\"";
            return start(withTerminal(command), environment, Redirect.PIPE);
        }

        @Test
        void reportsAnUnexpectedOutcome() throws IOException {
            Path lucky = Files.writeString(
                    file("lucky"), Files.readString(RECORDED).replaceAll("\"damaged\":[0-9]+", "\"damaged\":0"));
            TestProcess demo = demo("--replay", lucky.toString(), "--act", "1");
            assertThat(demo.exitCode()).isEqualTo(1);
            assertThat(demo.out()).contains("0 of 10 bags damaged. This is not the expected outcome");
        }
    }
}
