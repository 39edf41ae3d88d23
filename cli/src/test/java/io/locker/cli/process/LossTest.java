package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command does not go on without its lock. */
@Tag("ci")
final class LossTest extends CommandTest {

    @Nested
    class OfABrokenLock {

        @Test
        void aBrokenLockEndsTheWholeProcessTree() throws IOException {
            Programs.need("setsid", "setsid");
            Path pids = file("pids");
            // A child behind a shell, one that has left the tree, and one that has left its session too.
            String script = "sleep 60 & echo $! >> " + pids + "; (sleep 61 & echo $! >> " + pids + ");"
                    + " (setsid sleep 62 & echo $! >> " + pids + "); echo held; wait";
            TestProcess run = run("a", "--", "sh", "-c", script).awaitOut("held");
            List<ProcessHandle> grandchildren = Files.readAllLines(pids).stream()
                    .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                    .toList();
            assertThat(grandchildren).hasSize(3);
            TestProcess unlock = locker("unlock", "--force", "a", "--reason", "a test");
            assertThat(unlock.exitCode()).isZero();
            assertThat(unlock.err()).startsWith("locker: The lock was broken. name=a: held by ");
            assertThat(run.exitCode()).isEqualTo(79);
            assertThat(run.err()).contains("The lock was lost; stopping the command. name=a");
            // The system may take its time to fetch processes without a parent.
            Await.until("the tree to end", () -> grandchildren.stream().noneMatch(ProcessHandle::isAlive));
        }

        @Test
        void killsACommandThatIgnoresTerm() {
            TestProcess run = run("--kill-after", "300ms", "a", "--", "sh", "-c", "trap '' TERM; echo held; sleep 60")
                    .awaitOut("held");
            assertThat(locker("unlock", "--force", "a", "--reason", "a test").exitCode())
                    .isZero();
            assertThat(run.exitCode()).isEqualTo(79);
        }

        @ParameterizedTest
        @ValueSource(strings = {"exec sh job", "sh job; echo never"})
        void givesTimeToCleanUp(String command) throws IOException {
            Files.writeString(file("job"), KilledRunTest.CLEANS_UP);
            TestProcess run =
                    run("--kill-after", "1m", "a", "--", "sh", "-c", command).awaitOut("held");
            assertThat(locker("unlock", "--force", "a", "--reason", "a test").exitCode())
                    .isZero();
            assertThat(run.exitCode()).isEqualTo(79);
            assertThat(run.out()).isEqualTo("held\nclean\n");
        }

        @Test
        void endsWhatACleanUpLeavesBehind() {
            String script = "trap 'sleep 600 & exit' TERM; echo held; while :; do sleep 0.05; done";
            TestProcess run =
                    run("--kill-after", "10m", "a", "--", "sh", "-c", script).awaitOut("held");
            assertThat(locker("unlock", "--force", "a", "--reason", "a test").exitCode())
                    .isZero();
            assertThat(run.exitCode()).isEqualTo(79);
        }
    }

    @Nested
    class OfAFrozenCommand {

        @Test
        void isNoticedWhenItWakesUp() {
            TestProcess run = runWithShortLease("a", "--", "sh", "-c", "echo held; exec sleep 60")
                    .awaitOut("held");
            freeze(run);
            TestProcess next = run("--wait", "20s", "a", "--", "echo", "mine");
            assertThat(next.exitCode()).as(next.err()).isZero();
            assertThat(next.out()).isEqualTo("mine\n");
            run.signal("CONT");
            assertThat(run.exitCode()).isEqualTo(79);
            assertThat(run.err()).contains("The lock was lost");
        }
    }

    @Nested
    class OfAPlace {

        @Test
        void endsTheCommandBeforeTheLeaseEnds() throws IOException {
            TestProcess run = run(
                            "--ttl", "12s", "--kill-after", "3500ms", "a", "--", "sh", "-c", "echo held; exec sleep 60")
                    .awaitOut("held");
            List<ProcessHandle> children = run.descendants();
            // The database is held by somebody who does not let go, so that nothing can be renewed.
            try (BlockedDatabase database = new BlockedDatabase(file("locks"))) {
                database.block();
                long start = System.nanoTime();
                Await.until("the child to end", () -> children.stream().noneMatch(ProcessHandle::isAlive));
                Await.inTime(start, Duration.ofSeconds(12), "from the block to the end of the child");
            }
            assertThat(run.exitCode()).isEqualTo(79);
            assertThat(run.err())
                    .contains("The lease cannot be renewed; stopping the command before the lease expires.");
        }
    }

    @Nested
    class OfAKilledHolder {

        @Test
        void theNextWaiterGetsTheLockAtOnce() {
            TestProcess holder = hold("a");
            TestProcess next = run("a", "--", "echo", "mine").awaitErr("1st in line");
            holder.signal("KILL");
            long start = System.nanoTime();
            assertThat(next.exitCode()).isZero();
            assertThat(next.out()).isEqualTo("mine\n");
            Await.inTime(start, Duration.ofSeconds(5), "from the death of the holder to the end of the next");
        }

        @Test
        void alsoAdmitsARunThatDoesNotWait() {
            TestProcess holder = hold("a");
            holder.signal("KILL");
            holder.awaitEnd();
            assertThat(run("--no-wait", "a", "--", "true").exitCode()).isZero();
        }
    }
}
