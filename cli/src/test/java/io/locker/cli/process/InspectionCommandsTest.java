package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The commands that look at locks. */
@Tag("ci")
final class InspectionCommandsTest extends CommandTest {

    @Nested
    class Listing {

        @Test
        void showsWhatIsHeldAndWhoWaits() {
            TestProcess holder = hold("b/1");
            hold("a");
            TestProcess waiting = run("b/1", "--", "true").awaitErr("1st in line");
            awaitInQueue("b/1", waiting);
            TestProcess list = locker("ls");
            assertThat(list.exitCode()).isZero();
            List<String> lines = list.out().lines().toList();
            assertThat(lines).hasSize(2);
            assertThat(lines.get(0)).startsWith("a  held by ");
            assertThat(lines.get(1))
                    .matches("b/1 {2}held by .* \\(pid " + holder.pid() + ", sh\\) for .*, token [0-9]+, 1 waiting");
            assertThat(waiting.isAlive()).isTrue();
        }

        @Test
        void filtersByPrefix() {
            hold("b/1");
            hold("a");
            TestProcess list = locker("ls", "b/");
            assertThat(list.exitCode()).isZero();
            assertThat(list.out()).startsWith("b/1  ").hasLineCount(1);
        }

        @Test
        void isEmptyWhenThereIsNothing() {
            assertThat(run("other", "--", "true").exitCode()).isZero();
            TestProcess text = locker("ls");
            assertThat(text.exitCode()).isZero();
            assertThat(text.out()).isEmpty();
            TestProcess json = locker("ls", "--json");
            assertThat(json.exitCode()).isZero();
            assertThat(json.out()).isEqualTo("[]\n");
        }

        @Test
        void isAnArrayInJson() {
            TestProcess holder = hold("ö");
            hold("a");
            TestProcess list = locker("ls", "--json");
            assertThat(list.exitCode()).isZero();
            assertThat(masked(list.out(), holder))
                    .isEqualTo("[\n{\"name\":\"a\",\"free\":false,\"limit\":0,\"holders\":[{\"holder\":\"HOST:OTHER\","
                            + "\"session\":\"SESSION\",\"purpose\":\"sh\",\"mode\":\"exclusive\",\"permits\":0,"
                            + "\"token\":\"TOKEN\",\"heldForMillis\":AGE,\"released\":false,\"kept\":false,"
                            + "\"liveness\":\"alive\"}],"
                            + "\"waiters\":[],"
                            + "\"value\":null},\n"
                            + "{\"name\":\"ö\",\"free\":false,\"limit\":0,\"holders\":[{\"holder\":\"HOST:PID\","
                            + "\"session\":\"SESSION\",\"purpose\":\"sh\",\"mode\":\"exclusive\",\"permits\":0,"
                            + "\"token\":\"TOKEN\",\"heldForMillis\":AGE,\"released\":false,\"kept\":false,"
                            + "\"liveness\":\"alive\"}],"
                            + "\"waiters\":[],"
                            + "\"value\":null}\n]\n");
        }

        private static String masked(String json, TestProcess holder) {
            return json.replaceAll("\"holder\":\"[^\"]*:" + holder.pid() + "\"", "\"holder\":\"HOST:PID\"")
                    .replaceAll("\"holder\":\"[^\"]*:[0-9]+\"", "\"holder\":\"HOST:OTHER\"")
                    .replaceAll("\"session\":\"[0-9a-z]+\"", "\"session\":\"SESSION\"")
                    .replaceAll("\"token\":\"[0-9]+\"", "\"token\":\"TOKEN\"")
                    .replaceAll("\"heldForMillis\":[0-9]+", "\"heldForMillis\":AGE");
        }
    }

    @Nested
    class Showing {

        @Test
        void reportsAFreeLock() {
            assertThat(run("other", "--", "true").exitCode()).isZero();
            TestProcess show = locker("show", "a");
            assertThat(show.exitCode()).isZero();
            assertThat(show.out()).isEqualTo("a\n  free\n");
        }

        @Test
        void marksAKilledHolderAsDead() {
            TestProcess holder = run("--purpose", "nightly report", "a", "--", "sh", "-c", "echo held; exec sleep 300")
                    .awaitOut("held");
            List<ProcessHandle> children = holder.descendants();
            holder.signal("KILL");
            holder.awaitEnd();
            children.forEach(ProcessHandle::destroyForcibly);

            TestProcess show = locker("show", "a");
            assertThat(show.exitCode()).isZero();
            assertThat(show.out()).contains(", nightly report)").endsWith(", dead (session ended)\n");
            TestProcess list = locker("ls", "--json");
            assertThat(list.exitCode()).isZero();
            assertThat(list.out()).contains("\"liveness\":\"dead\"");
        }

        @Test
        void doesNotReadANameAsAFileOfArguments() throws IOException {
            Files.writeString(file("daily"), "other");
            TestProcess show = locker("show", "@daily");
            assertThat(show.exitCode()).isZero();
            assertThat(show.out()).isEqualTo("@daily\n  free\n");
        }

        @Test
        @EnabledOnOs(OS.LINUX)
        void failsIfTheOutputCannotBeWritten() {
            String command = Installation.shared().command().get(0);
            TestProcess show =
                    start(List.of("sh", "-c", "exec \"$0\" show a >/dev/full", command), Map.of(), Redirect.PIPE);
            assertThat(show.exitCode()).isEqualTo(74);
            assertThat(show.err()).contains("locker: Cannot write to standard output. reason=");
        }

        @Test
        void showsTheValueThatASuccessfulRunAttached() {
            assertThat(run("--once-per", "5m", "a", "--", "true").exitCode()).isZero();
            TestProcess show = locker("show", "a");
            assertThat(show.exitCode()).isZero();
            assertThat(show.out()).startsWith("a\n  free\n  value \"locker run succeeded, started ");
        }
    }

    @Nested
    class Waiting {

        @Test
        void endsWhenTheLockIsFree() {
            TestProcess holder = hold("a");
            TestProcess wait = locker("wait", "a");
            TestProcess late = locker("wait", "--timeout", "100ms", "a");
            assertThat(late.exitCode()).isEqualTo(75);
            assertThat(late.err()).startsWith("locker: The lock is still held. name=a holder=");
            assertThat(wait.isAlive()).isTrue();
            holder.signal("TERM");
            assertThat(wait.exitCode()).isZero();
        }

        @Test
        void endsWhenTheHolderWasKilledAndNobodyElseWantsTheLock() {
            TestProcess holder = hold("a");
            TestProcess wait = locker("wait", "a");
            holder.signal("KILL");
            assertThat(wait.exitCode()).isZero();
        }
    }

    @Nested
    class Unlocking {

        @Test
        void theReasonCannotControlTheHoldersTerminal() {
            TestProcess holder = hold("a");
            TestProcess refused = locker("unlock", "--force", "a", "--reason", "one\n\u001b[2Jtwo");
            assertThat(refused.exitCode()).isEqualTo(64);
            assertThat(refused.err()).contains("one line");

            assertThat(locker("unlock", "--force", "a", "--reason", "one\u202etwo")
                            .exitCode())
                    .isZero();
            assertThat(holder.exitCode()).isEqualTo(79);
            assertThat(holder.err()).contains("why=one?two\n");
        }

        @Test
        void withATokenDoesNotBreakTheNextHold() {
            TestProcess stuck = run("a", "--", "sh", "-c", "echo $LOCKER_TOKEN; exec sleep 300")
                    .awaitOut("\n");
            String[] unlock = {"unlock", "--force", "--token", stuck.out().strip(), "--reason", "stuck", "a"};
            assertThat(locker(unlock).exitCode()).isZero();
            assertThat(stuck.exitCode()).isEqualTo(79);
            TestProcess next = hold("a");

            TestProcess again = locker(unlock);

            assertThat(again.exitCode()).isEqualTo(75);
            assertThat(again.err()).startsWith("locker: The lock is held with a different token");
            next.signal("TERM");
            assertThat(next.exitCode()).isEqualTo(143);
        }

        @Test
        void saysSoWhenNobodyHeldTheLock() {
            assertThat(run("a", "--", "true").exitCode()).isZero();
            TestProcess unlock = locker("unlock", "--force", "a", "--reason", "a test");
            assertThat(unlock.exitCode()).isZero();
            assertThat(unlock.err()).isEqualTo("locker: The lock is not held. name=a\n");
        }
    }

    @Nested
    class Watching {

        @Test
        void printsChangesOnly() {
            TestProcess watch = locker("watch", "--every", "50ms", "--json");
            TestProcess holder = hold("a");
            watch.awaitOut("\"free\":false");
            holder.signal("TERM");
            watch.awaitOut("{\"name\":\"a\",\"free\":true");
            watch.signal("TERM");
            assertThat(watch.exitCode()).isEqualTo(143);
            assertThat(watch.out()).hasLineCount(2);
        }

        @Test
        void endsWhenNobodyReads() {
            List<String> words =
                    List.of("sh", "-c", Installation.shared().quoted() + " watch --every 10ms | head -n 1; echo done");
            TestProcess watch = start(words, Map.of(), Redirect.PIPE);
            TestProcess holder = hold("a");
            watch.awaitOut("a  held by");
            hold("b");
            holder.signal("TERM");
            Await.until("the pipe to end", () -> watch.out().contains("done"));
        }
    }

    @Nested
    class Helping {

        @Test
        void printsTheVersion() {
            TestProcess version = locker("--version");
            assertThat(version.exitCode()).isZero();
            assertThat(version.out()).matches("locker \\S+ \\(Java \\S+, Locker version \\d+\\)( commit \\S+)?\\R");
        }

        @Test
        void printsTheUsageWhicheverParserReadsTheCommand() {
            for (String command : List.of("run", "ls")) {
                TestProcess help = locker("help", command);
                assertThat(help.exitCode()).isZero();
                assertThat(help.out()).contains("Usage: locker " + command);
                TestProcess option = locker(command, "--help");
                assertThat(option.exitCode()).isZero();
                assertThat(option.out()).isEqualTo(help.out());
            }
        }

        @Test
        void printsACompletionThatTheShellAccepts() {
            TestProcess completion = locker("completion", "bash");
            assertThat(completion.exitCode()).isZero();
            TestProcess bash = start(
                    List.of("bash", "-c", "source out0 && complete -p locker && _picocli_locker; echo ok"),
                    Map.of(),
                    Redirect.PIPE);
            assertThat(bash.exitCode()).isZero();
            assertThat(bash.out()).contains("locker").endsWith("ok\n");
            assertThat(completion.out())
                    .contains("--once-per")
                    .doesNotContain("train")
                    .doesNotContain("person");
        }

        @Test
        void printsTheUsageToStandardErrorWithoutArguments() {
            TestProcess nothing = locker();
            assertThat(nothing.exitCode()).isEqualTo(64);
            assertThat(nothing.out()).isEmpty();
            assertThat(nothing.err()).startsWith("Usage: locker");
        }
    }
}
