package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever ends a job signals all its processes; the command gets the signal once all the same. */
@Tag("ci")
final class GroupSignalTest extends CommandTest {
    /** Counts what it gets. */
    private static final String COUNTS =
            "for s in INT HUP TERM USR1; do trap \"echo got $s\" $s; done; echo held; while :; do sleep 0.05; done";

    /** In a group of its own, as a job of a shell or of a supervisor is. */
    private TestProcess inOwnGroup(String... command) {
        Programs.need("setsid", "setsid");
        List<String> words = new ArrayList<>(List.of("setsid"));
        words.addAll(Installation.shared().command());
        words.addAll(List.of("run", "a", "--"));
        words.addAll(List.of(command));
        return awaitWitness(
                start(words, Map.of(), Redirect.from(new File("/dev/null"))).awaitOut("held"));
    }

    private static long times(TestProcess run, String word) {
        return run.out().lines().filter(word::equals).count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "HUP", "INT", "USR1"})
    void theCommandGetsAGroupSignalOnce(String signal) {
        IgnoredSignals.assumeHeard(signal);
        TestProcess run = inOwnGroup("sh", "-c", COUNTS);

        Signals.send(signal, -run.pid());

        run.awaitOut("got " + signal);
        Await.always(Duration.ofSeconds(1), "it is not told again", () -> times(run, "got " + signal) == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "HUP", "INT", "USR1"})
    void theCommandGetsASignalSentOnlyToLocker(String signal) {
        IgnoredSignals.assumeHeard(signal);
        TestProcess run = inOwnGroup("sh", "-c", COUNTS);

        run.signal(signal);

        run.awaitOut("got " + signal);
        Await.always(Duration.ofSeconds(1), "it is not told again", () -> times(run, "got " + signal) == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "HUP"})
    void theCommandsChildrenMayCleanUpToo(String signal) {
        IgnoredSignals.assumeHeard(signal);
        // The shell ends at once, and its child takes a second signal for "at once".
        String child =
                "trap \"trap - TERM HUP; sleep 1; echo clean; exit\" TERM HUP; echo held; while :; do sleep 0.05; done";
        TestProcess run = inOwnGroup("sh", "-c", "sh -c '" + child + "'; true");

        long sent = System.nanoTime();
        Signals.send(signal, -run.pid());

        run.awaitEnd();
        if (!run.out().contains("clean")) {
            Await.withinLease(sent, Duration.ofSeconds(1), "the time for which the witness's death counts");
        }
        assertThat(run.out()).isEqualTo("held\nclean\n");
        assertThat(run("--no-wait", "a", "--", "true").exitCode()).isZero();
    }

    @Test
    void aProcessThatLeftTheGroupIsStillSignalled() {
        TestProcess run = inOwnGroup("setsid", "--wait", "sh", "-c", COUNTS);

        run.signal("TERM");

        run.awaitOut("got TERM");
    }
}
