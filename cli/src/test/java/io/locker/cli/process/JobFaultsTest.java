package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants a fault in a job that has succeeded, and checks what {@code locker jobs} reports without an option. */
@Tag("ci")
final class JobFaultsTest extends CommandTest {
    private static final String STOPS_CLEANLY = "trap 'exit 0' TERM; echo held; while :; do sleep 0.05; done";

    /** What happens to the job, its state afterwards, and the start of its line. */
    enum Situation {
        SOUND("succeeded", "succeeded "),
        RUNNING("running", "running for "),
        DELETED_SCRIPT("failed", "failed to start with exit code 127, "),
        SCRIPT_NOT_EXECUTABLE("failed", "failed to start with exit code 126, "),
        KILLED("died", "died, started "),
        STOPPED("failed", "failed with exit code 143 (told to stop), "),
        STOPPED_WITH_ITS_GROUP("failed", "failed with exit code 143 (told to stop), "),
        NOT_SCHEDULED("overdue", "overdue: no run has finished within 200 ms; last success ");

        final String state;
        final String line;

        Situation(String state, String line) {
            this.state = state;
            this.line = line;
        }
    }

    @Test
    void aDeletedScriptIsAFailure() {
        assertThat(run("--once-per", "1h", "job", "--", "./gone.sh").exitCode()).isEqualTo(127);

        assertThat(output(0, "jobs")).startsWith("job  " + Situation.DELETED_SCRIPT.line);
    }

    @Test
    void aStoppedRunDoesNotCountForItsPeriod() {
        TestProcess stopped =
                run("--once-per", "1h", "job", "--", "sh", "-c", STOPS_CLEANLY).awaitOut("held");
        stopped.signal("TERM");

        assertThat(stopped.exitCode()).isZero();
        assertThat(output(0, "run", "--once-per", "1h", "job", "--", "echo", "ran"))
                .isEqualTo("ran\n");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void theJobsCommandReportsEachStateOfAJob(Situation situation) throws IOException {
        Path script = Files.writeString(file("job.sh"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        String limit = situation == Situation.NOT_SCHEDULED ? "--once-per=100ms" : "--overdue-after=1h";
        assertThat(run(limit, "job", "--", script.toString()).exitCode()).isZero();

        plant(situation, script);

        Await.until(situation.line, () -> output(0, "jobs").startsWith("job  " + situation.line));
        boolean isSound = situation == Situation.SOUND || situation == Situation.RUNNING;
        assertThat(output(isSound ? 0 : 1, "jobs", "--check", "--json"))
                .contains("\"state\":\"" + situation.state + '"');
    }

    @Test
    void aMissingCommandKeepsItsExitCodeWithoutABackend() {
        TestProcess run = run("--at", "file:/dev/null/locks", "--history", "job", "--", "./gone.sh");

        assertThat(run.exitCode()).isEqualTo(127);
        assertThat(run.err()).contains("Cannot record the run", "The command was not found.");
    }

    private void plant(Situation situation, Path script) throws IOException {
        switch (situation) {
            case SOUND, NOT_SCHEDULED -> {}
            case RUNNING -> startLongRun();
            case KILLED -> startLongRun().kill();
            case STOPPED -> startLongRun().signal("TERM");
            case STOPPED_WITH_ITS_GROUP ->
                Signals.send("TERM", -awaitWitness(startLongRun()).pid());
            case DELETED_SCRIPT -> {
                Files.delete(script);
                assertThat(run("--history", "job", "--", script.toString()).exitCode())
                        .isEqualTo(127);
            }
            case SCRIPT_NOT_EXECUTABLE -> {
                Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rw-------"));
                assertThat(run("--history", "job", "--", script.toString()).exitCode())
                        .isEqualTo(126);
            }
        }
    }

    private TestProcess startLongRun() {
        Programs.need("setsid", "setsid");
        List<String> words = new ArrayList<>(List.of("setsid"));
        words.addAll(Installation.shared().command());
        words.addAll(List.of("run", "--history", "job", "--", "sh", "-c", STOPS_CLEANLY));
        return start(words, Map.of(), Redirect.from(new File("/dev/null"))).awaitOut("held");
    }

    private String output(int exitCode, String... arguments) {
        TestProcess process = locker(arguments);
        assertThat(process.exitCode()).as(process::err).isEqualTo(exitCode);
        return process.out();
    }
}
