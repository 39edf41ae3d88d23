package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the command does at every server in the same way: only the address is another. */
abstract class ServerBackendCommandTest extends CommandTest {

    @Test
    final void aCommandRunsUnderALockEvenIfItsWordsNameOtherBackends() {
        TestProcess run = run("redis-backup", "--", "sh", "-c", "echo $LOCKER_TOKEN; exit 7", "kafka://words");

        assertThat(run.exitCode()).isEqualTo(7);
        assertThat(run.out()).matches("[0-9]{4,}\n");
        assertThat(run.err()).isEmpty();
    }

    @Test
    final void theHolderIsShownAndTheLockCanBeBroken() {
        TestProcess holder = hold("b");

        TestProcess list = locker("ls");
        assertThat(list.exitCode()).isZero();
        assertThat(list.out()).startsWith("b").contains("pid " + holder.pid());
        TestProcess show = locker("show", "b");
        assertThat(show.exitCode()).isZero();
        assertThat(show.out()).contains("held by");
        assertThat(run("--no-wait", "b", "--", "true").exitCode()).isEqualTo(75);
        assertThat(exitCodeOf("unlock", "--force", "b", "--reason", "test")).isZero();
        assertThat(holder.exitCode()).isEqualTo(79);
        assertThat(exitCodeOf("wait", "--timeout", "10s", "b")).isZero();
        assertThat(run("--no-wait", "b", "--", "true").exitCode()).isZero();
    }

    /** Checks that commands that do not wait get past a killed run, although no other client has seen it die. */
    final void assertPassesKilledRuns() {
        for (String words :
                List.of("run --no-wait killed -- true", "run --wait 1s killed -- true", "wait --timeout 0s killed")) {
            runWithShortLease("killed", "--", "sh", "-c", "echo held; exec sleep 300")
                    .awaitOut("held")
                    .kill();
            Await.letPass(Duration.ofSeconds(7));

            assertThat(exitCodeOf(words.split(" ", -1))).as(words).isZero();
        }
    }

    /** Checks that a job runs once within its period, and again after it. */
    final void assertRunsOncePerPeriod() {
        assertThat(outputOncePer("1h")).isEqualTo("ran\n");
        assertThat(outputOncePer("1h")).isEmpty();
        assertThat(outputOncePer("1ms")).isEqualTo("ran\n");
        TestProcess jobs = locker("jobs", "once");
        assertThat(jobs.exitCode()).isZero();
        assertThat(jobs.out()).startsWith("once  succeeded ").hasLineCount(3);
    }

    private String outputOncePer(String period) {
        TestProcess run = run("--quiet", "--once-per", period, "once", "--", "echo", "ran");
        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).isEmpty();
        return run.out();
    }

    /** Checks that the command loads classes of a package for this backend, and none for {@code file:}. */
    final void assertLoadedOnlyHere(String prefix) throws IOException {
        assertThat(loaded("run", "--at", "file:" + file("locks"), "a", "--", "true"))
                .noneMatch(line -> line.contains(prefix));
        assertThat(loaded("ls", "--at", at())).anyMatch(line -> line.contains(prefix));
    }

    /** Checks that a run needs none of the code that Java generates for a pattern switch or a record's equality. */
    final void assertGeneratesNoCode() throws IOException {
        assertThat(loaded("run", "--at", at(), "free", "--", "true"))
                .anyMatch(line -> line.contains("io.locker.driver.StoreAdapter "))
                .noneMatch(line -> line.contains("$$TypeSwitch") || line.contains("java.lang.runtime.ObjectMethods"));
    }

    private List<String> loaded(String... words) throws IOException {
        Path log = file("loaded");
        List<String> command = new ArrayList<>(Installation.shared().command());
        command.addAll(List.of(words));
        TestProcess run = start(
                command,
                Map.of("LOCKER_JAVA_OPTIONS", "-Xlog:class+load:file=" + log),
                Redirect.from(new java.io.File("/dev/null")));
        assertThat(run.exitCode()).isZero();
        return Files.readAllLines(log);
    }

    private int exitCodeOf(String... words) {
        return locker(words).exitCode();
    }
}
