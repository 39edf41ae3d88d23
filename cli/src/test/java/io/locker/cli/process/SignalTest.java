package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signals to the command reach the child, and end a wait. */
@Tag("ci")
@Tag("each-java")
final class SignalTest extends CommandTest {
    /** Says each signal that it gets, and ends after TERM. */
    private static final String TELLS = "for s in INT HUP QUIT USR1 USR2; do trap \"echo got $s\" $s; done;"
            + " trap 'echo got TERM; exit 3' TERM; echo held; while :; do sleep 0.05; done";

    @Nested
    class WhileTheChildRuns {

        @ParameterizedTest
        @ValueSource(strings = {"INT", "HUP", "USR1", "USR2"})
        void aSignalReachesTheChild(String signal) {
            IgnoredSignals.assumeHeard(signal);
            TestProcess run = run("a", "--", "sh", "-c", TELLS).awaitOut("held");
            run.signal(signal);
            run.awaitOut("got " + signal);
            run.signal("TERM");
            assertThat(run.exitCode()).isEqualTo(3);
            assertThat(run.out()).isEqualTo("held\ngot " + signal + "\ngot TERM\n");
            assertThat(run.err()).isEmpty();
        }

        @Test
        void aSignalThatTheJvmHandlesAlsoReachesTheChild() {
            TestProcess run = run("a", "--", "sh", "-c", TELLS).awaitOut("held");
            Await.until("the child to get QUIT", () -> {
                // It is heard from some time after the start on.
                run.signal("QUIT");
                Await.letPass(Duration.ofMillis(100));
                return run.out().contains("got QUIT");
            });
            run.signal("TERM");
            assertThat(run.exitCode()).isEqualTo(3);
            assertThat(run.out()).startsWith("held\ngot QUIT\n").endsWith("got TERM\n");
            assertThat(run.err()).isEmpty();
        }

        @ParameterizedTest
        @CsvSource({"TERM,143", "INT,130", "HUP,129", "USR1,138", "USR2,140"})
        void anUnhandledSignalEndsTheChildAndIsReported(String signal, int code) {
            IgnoredSignals.assumeHeard(signal);
            TestProcess run = hold("a");
            run.signal(signal);
            assertThat(run.exitCode()).isEqualTo(code);
            assertThat(run("--no-wait", "a", "--", "true").exitCode()).isZero();
        }

        @Test
        void aSignalAlsoEndsTheChildsRemainingProcesses() throws IOException {
            Path pid = file("pid");
            TestProcess run = run("a", "--", "sh", "-c", "sleep 60 & echo $! > " + pid + "; echo held; wait")
                    .awaitOut("held");
            ProcessHandle grandchild = ProcessHandle.of(
                            Long.parseLong(Files.readString(pid).strip()))
                    .orElseThrow();
            run.signal("TERM");
            assertThat(run.exitCode()).isEqualTo(143);
            Await.until("the grandchild to end", () -> !grandchild.isAlive());
        }

        @ParameterizedTest
        @CsvSource({"TERM,143", "KILL,137"})
        void aSignalThatKillsAScriptAlsoEndsItsPrograms(String signal, int code) throws IOException {
            Path pid = file("pid");
            String script = "sleep 600 >/dev/null 2>&1 & echo $! > " + pid + "; kill -" + signal + " $$";

            assertThat(run("a", "--", "sh", "-c", script).exitCode()).isEqualTo(code);

            long program = Long.parseLong(Files.readString(pid).strip());
            Await.until("the program to end", () -> ProcessHandle.of(program).isEmpty());
        }

        @Test
        void aQuitSignalPrintsNoThreadDump() throws IOException {
            String script = "trap '' QUIT; echo held; until test -e sent; do sleep 0.05; done; sleep 0.9";
            TestProcess run = run("a", "--", "sh", "-c", script).awaitOut("held");
            run.signal("QUIT");
            Files.createFile(file("sent"));
            assertThat(run.exitCode()).isZero();
            assertThat(run.out()).isEqualTo("held\n");
            assertThat(run.err()).isEmpty();
        }
    }

    @Nested
    class WhileWaiting {
        /** After so long, a signal ends the process even if it still has its place in the queue. */
        private static final Duration TIME_TO_LEAVE = Duration.ofSeconds(1);

        @ParameterizedTest
        @CsvSource({"TERM,143", "INT,130", "HUP,129", "USR1,138", "USR2,140"})
        void aSignalEndsTheWaitAndWithdrawsTheClaim(String signal, int code) {
            IgnoredSignals.assumeHeard(signal);
            TestProcess holder = hold("a");
            TestProcess waiting =
                    awaitInQueue("a", run("a", "--", "echo", "ran").awaitErr("1st in line"));
            long signalledAt = System.nanoTime();
            waiting.signal(signal);
            assertThat(waiting.exitCode()).isEqualTo(code);
            boolean mayHaveGivenUp = System.nanoTime() - signalledAt >= TIME_TO_LEAVE.toNanos();
            assertThat(waiting.out()).isEmpty();
            TestProcess show = locker("show", "--json", "a");
            assertThat(show.exitCode()).isZero();
            if (mayHaveGivenUp && show.out().contains(":" + waiting.pid())) {
                throw new Await.OutOfTime("The waiter did not leave the queue in time. show=" + show.out(), null);
            }
            assertThat(show.out()).contains("\"waiters\":[]").contains(":" + holder.pid());
        }
    }

    @Nested
    class ToOneThatIsKilled {

        @Test
        void killingLockerSendsTermToTheChild() {
            TestProcess run = run("a", "--", "sh", "-c", TELLS).awaitOut("held");
            run.signal("KILL");
            run.awaitEnd();
            Await.until("the child to be told", () -> run.out().contains("got TERM"));
        }

        @Test
        void theChildSurvivesAKilledLockerOnRequest() {
            TestProcess run =
                    run("--no-die-with-parent", "a", "--", "sh", "-c", TELLS).awaitOut("held");
            List<ProcessHandle> children = run.descendants();
            run.signal("KILL");
            run.awaitEnd();
            assertThat(children).anyMatch(ProcessHandle::isAlive);
            children.forEach(ProcessHandle::destroyForcibly);
            assertThat(run.out()).doesNotContain("got");
        }
    }
}
