package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
final class TestProcessTest {

    private static TestProcess.Builder shell(String script) {
        return TestProcess.command("sh", "-c", script);
    }

    @Test
    void aRunReturnsTheExitCodeAndBothStreams() {
        TestProcess.Result result = shell("cat; echo $WORD; echo two >&2; exit 3")
                .environment("WORD", "one")
                .run();

        assertThat(result).isEqualTo(new TestProcess.Result(3, "one\ntwo\n"));
        assertThatThrownBy(result::requireSuccess).hasMessageContaining("exitCode=3 output=one");
    }

    @Test
    void unreadOutputDoesNotBlockTheProcess() {
        assertThat(shell("head -c 1000000 /dev/zero").run().requireSuccess()).hasSize(1_000_000);
    }

    @Test
    void errorsCanBeCollectedSeparately() {
        try (TestProcess process =
                shell("echo one; echo two >&2").separateErrors().start()) {
            process.awaitEnd();

            assertThat(List.of(process.out(), process.err())).containsExactly("one\n", "two\n");
        }
    }

    @Test
    void aMissedDeadlineReportsTheOutput() {
        try (TestProcess process = shell("echo started; exec cat").start().awaitOut("started")) {
            assertThatThrownBy(() -> process.exitCode(Duration.ofMillis(1)))
                    .isInstanceOf(Await.OutOfTime.class)
                    .hasMessageContaining("out=started");
        }
    }

    @Test
    void aWaitForOutputFailsWhenTheProcessEnds() {
        try (TestProcess process = shell("true").start()) {
            assertThatThrownBy(() -> process.awaitOut("ready")).hasMessageContaining("ended without");
        }
    }

    @Test
    void closingKillsTheDescendantsEvenAfterAnInterrupt() {
        TestProcess process = shell("sleep 600 & echo started; wait").start().awaitOut("started");
        List<ProcessHandle> descendants = process.descendants();
        assertThat(descendants).hasSize(1);

        Thread.currentThread().interrupt();
        process.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(process.isAlive()).isFalse();
        // A killed orphan that has not been reaped still counts as alive, but has no command.
        Await.until("the child ends", () -> descendants.get(0).info().command().isEmpty());
    }

    @Test
    void pipedOutputCanBeReadLineByLine() throws IOException {
        try (TestProcess process = TestProcess.command("cat").pipeOutput().start()) {
            process.type("größer\n");

            assertThat(process.reader().readLine()).isEqualTo("größer");
        }
    }

    @Test
    void aNamedOutputFileOutlastsItsProcesses(@TempDir Path directory) throws IOException {
        Path log = directory.resolve("log");

        shell("echo one").appendOutputTo(log).run();
        shell("echo two").appendOutputTo(log).run();

        assertThat(Files.readString(log)).isEqualTo("one\ntwo\n");
    }
}
