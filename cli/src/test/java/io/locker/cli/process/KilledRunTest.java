package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After KILL to {@code locker run}, none of its command's work runs beside the next holder. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
final class KilledRunTest extends CommandTest {
    /** A script whose clean-up is a program, which prints "clean" only if no signal ends it. */
    static final String CLEANS_UP = """
            trap 'sh -c "sleep 1 && echo clean"; exit' TERM
            echo held
            while :; do sleep 0.05; done
            """;

    private static final String WORK = "echo $$ >pid; echo held; exec sleep 300";

    /** Fails if the work is still running. A zombie has ended. */
    private static final String WORK_HAS_ENDED = "! grep -qs '^State:.[^ZX]' /proc/$(cat pid)/status";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh work; echo finished",
                "env -i sh work; echo finished",
                "exec env -i sh work",
                "(setsid sh work &); sleep 300",
                "trap '' TERM; sh work"
            })
    void theWorkEndsBeforeTheNextJobStarts(String script) throws IOException {
        Programs.need("setsid", "setsid");
        Files.writeString(file("work"), WORK);
        TestProcess holder =
                run("--kill-after", "2s", "a", "--", "sh", "-c", script).awaitOut("held");
        TestProcess next = run("a", "--", "sh", "-c", WORK_HAS_ENDED).awaitErr("1st in line");

        holder.signal("KILL");

        assertThat(next.exitCode()).isZero();
        assertThat(holder.out()).isEqualTo("held\n");
    }

    @Test
    void aCleanUpStillHasTheLock() throws IOException {
        Files.writeString(file("job"), CLEANS_UP);
        TestProcess holder = run("a", "--", "sh", "job").awaitOut("held");
        TestProcess next = run("a", "--", "cat", "out0").awaitErr("1st in line");

        holder.signal("KILL");

        assertThat(next.exitCode()).isZero();
        assertThat(next.out()).isEqualTo("held\nclean\n");
    }

    @Test
    void killToTheProcessGroupAlsoEndsWorkThatHasLeftIt() throws IOException {
        String setsid = Programs.need("setsid", "setsid").toString();
        Files.writeString(file("work"), WORK);
        String command = "exec " + Installation.shared().quoted() + " run a -- sh -c 'setsid sh work & wait'";
        TestProcess holder = start(List.of(setsid, "sh", "-c", command), Map.of(), Redirect.PIPE)
                .awaitOut("held");

        TestProcess.command("sh", "-c", "kill -s KILL -- -" + holder.pid())
                .run()
                .requireSuccess();

        assertThat(run("a", "--", "sh", "-c", WORK_HAS_ENDED).exitCode()).isZero();
    }

    @Test
    void aNormalEndSparesBackgroundProcessesAndLeavesNoWatchdog() throws IOException {
        String script = "sleep 300 >/dev/null 2>&1 & echo $! >pid; echo held; until [ -e go ]; do sleep 0.05; done";
        TestProcess holder = run("a", "--", "sh", "-c", script).awaitOut("held");
        ProcessHandle watchdog = holder.descendants().stream()
                .filter(one -> one.info().commandLine().orElse("").contains("watchdog"))
                .findFirst()
                .orElseThrow();

        Files.createFile(file("go"));

        assertThat(holder.exitCode()).isZero();
        Await.until("the watchdog to end", () -> !watchdog.isAlive());
        assertThat(run("a", "--", "sh", "-c", WORK_HAS_ENDED).exitCode()).isOne();
        ProcessHandle.of(Long.parseLong(Files.readString(file("pid")).strip())).ifPresent(ProcessHandle::destroy);
    }
}
