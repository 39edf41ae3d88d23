package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.TestProcess;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The command on a versioned store. All steps share one test, so that the dead holder's lease ends meanwhile. */
abstract class VersionedStoreCommandTest extends CommandTest {
    private final List<String> shown = new ArrayList<>();

    /** Returns a text that the address contains or refers to, and that no command may show. */
    abstract String secret();

    /** On a busy machine, loading a driver can use up the default timeout of a command's first request. */
    @Override
    TestProcess start(List<String> command, Map<String, String> environment, Redirect in) {
        Map<String, String> patient = new HashMap<>(environment);
        patient.put("LOCKER_REQUEST_TIMEOUT", "30s");
        return super.start(command, patient, in);
    }

    @Test
    @DetectsKnownFault("C10")
    final void everyCommandWorksAndShowsNoSecret() {
        assertThat(succeed("run", "--quiet", "--once-per", "1h", "once", "--", "echo", "ran"))
                .isEqualTo("ran\n");
        long deadToken = killAHolder("dead");
        assertThat(succeed("run", "--quiet", "--once-per", "1h", "once", "--", "echo", "ran"))
                .isEmpty();
        assertThat(succeed("jobs", "once")).startsWith("once  succeeded ");

        assertHolderIsShown();
        assertDoctorTriesALock();

        assertThat(tokenWithoutWaiting("dead")).isGreaterThan(deadToken);
        assertThat(shown).noneMatch(text -> text.contains(secret()));
    }

    /** Returns its token. On a machine that stalls, a holder may lose its short lease before its command starts. */
    private long killAHolder(String name) {
        StringBuilder token = new StringBuilder();
        Await.until(FILLS_CACHE, "a holder starts its command", () -> {
            try (TestProcess holder = runWithShortLease(name, "--", "sh", "-c", "echo $LOCKER_TOKEN; exec sleep 300")) {
                Await.until(FILLS_CACHE, "a token", () -> holder.out().endsWith("\n") || !holder.isAlive());
                return !token.append(holder.out().strip()).isEmpty();
            }
        });
        return Long.parseLong(token.toString());
    }

    private void assertHolderIsShown() {
        TestProcess holder = run("--ttl", "10m", "orders/42", "--", "sh", "-c", "echo held; exec sleep 600")
                .awaitOut("held");

        TestProcess rival = run("--no-wait", "orders/42", "--", "true");
        assertThat(rival.exitCode(FILLS_CACHE)).as(rival.err()).isEqualTo(75);
        assertThat(succeed("ls")).contains("orders/42", "pid " + holder.pid());
        assertThat(succeed("top", "--once")).contains("orders/42");
        try (TestProcess ui = locker("ui", "--listen", "0").awaitOut("\n")) {
            String url = ui.out().strip();
            Await.until(
                    FILLS_CACHE,
                    "the page lists the lock",
                    () -> MonitorCommandsTest.get(url, "api/locks").contains("orders/42"));
            shown.add(MonitorCommandsTest.get(url, "api/status") + ui.err());
        }
    }

    /** A server for tests may have findings, such as a single member. */
    private void assertDoctorTriesALock() {
        TestProcess doctor = locker("doctor");

        assertThat(doctor.exitCode()).as(doctor.out()).isBetween(0, 1);
        assertThat(doctor.out()).containsPattern("(?m)^sound +hand-over");
        shown.add(doctor.out() + doctor.err());
    }

    /** No attempt lasts for a lease, so only the server's clock can show that the holder is dead. */
    private long tokenWithoutWaiting(String name) {
        StringBuilder token = new StringBuilder();
        Await.until(FILLS_CACHE, "a command passes the dead holder", () -> {
            TestProcess run = run("--no-wait", name, "--", "sh", "-c", "echo $LOCKER_TOKEN");
            int exitCode = run.exitCode();
            token.append(run.out().strip());
            shown.add(run.err());
            return exitCode == 0;
        });
        return Long.parseLong(token.toString());
    }

    private String succeed(String... words) {
        TestProcess command = locker(words);
        assertThat(command.exitCode(FILLS_CACHE)).as(command.err()).isZero();
        assertThat(command.err()).isEmpty();
        shown.add(command.out());
        return command.out();
    }
}
