package io.locker.ui.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.FencingToken;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobRun.Ending;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobStart;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first release with job histories and today's code read and write the same value. */
final class ReleasedJobHistoryTest {
    private static final String RELEASE = "691226e5";
    private static final JobRun.Timing TIMING = new JobRun.Timing(Instant.EPOCH, Duration.ofMillis(9), Duration.ZERO);

    private static final JobHistory TODAY = new JobHistory(
                    new LockName("job"),
                    List.of(
                            new JobRun("f:6", new FencingToken(6), 1, TIMING, Ending.EXITED, Optional.of("a.B")),
                            new JobRun("d:4", new FencingToken(4), 137, TIMING, Ending.DIED),
                            new JobRun("c:3", new FencingToken(3), 143, TIMING, Ending.STOPPED),
                            new JobRun("b:2", new FencingToken(2), 127, TIMING, Ending.NOT_STARTED),
                            new JobRun("a:1", new FencingToken(1), 0, TIMING)))
            .with(JobSchedule.ofPeriod(Duration.ofHours(1)))
            .with(new JobStart("e:5", new FencingToken(5), Instant.EPOCH, Duration.ZERO, Liveness.UNKNOWN));

    private static final String REWRITTEN_BY_RELEASE =
            "locker runs/1 job\n0 9 0 1 6 f:6\n0 9 0 137 4 d:4\n0 9 0 143 3 c:3\n0 9 0 127 2 b:2\n0 9 0 0 1 a:1";

    @Test
    void failuresSurviveARewriteByTheReleasedVersion() {
        JobHistory history = JobHistory.decode(REWRITTEN_BY_RELEASE).orElseThrow();

        assertThat(history.state()).isEqualTo(JobState.FAILED);
        assertThat(history.runs()).extracting(JobRun::succeeded).containsExactly(false, false, false, false, true);
    }

    @Test
    @Tag("ci")
    void theReleasedVersionReadsAndRewritesEveryFinishedRun(@TempDir Path classes) throws Exception {
        compileRelease(classes);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> released = loader.loadClass("released.JobHistory");

            Optional<?> read =
                    (Optional<?>) released.getMethod("decode", String.class).invoke(null, TODAY.encode());

            assertThat(released.getMethod("encode").invoke(read.orElseThrow())).isEqualTo(REWRITTEN_BY_RELEASE);
        }
    }

    private static void compileRelease(Path classes) throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "git"))),
                "Git is not installed.");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        for (String file : List.of("JobHistory.java", "JobRun.java")) {
            TestProcess.Result source = TestProcess.command(
                            "git", "show", RELEASE + ":ui/src/main/java/io/locker/ui/jobs/" + file)
                    .run();
            assumeTrue(source.exitCode() == 0, "Git's history lacks the release.");
            String moved = source.output().replace("package io.locker.ui.jobs;", "package released;");
            arguments.add(Files.writeString(classes.resolve(file), moved).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }
}
