package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs that many machines start and one is to do. */
@Tag("ci")
final class RunOnceTest extends CommandTest {

    @Nested
    class OncePer {

        @Test
        void skipsWhatHasSucceeded() {
            assertThat(job("5m", "echo ran").out()).isEqualTo("ran\n");
            TestProcess again = job("5m", "echo ran");
            assertThat(again.exitCode()).isZero();
            assertThat(again.out()).isEmpty();
            assertThat(again.err())
                    .startsWith("locker: Not run: the command has already succeeded within this period. name=job");
        }

        @Test
        void doesNotSkipARunWithoutTheOption() {
            assertThat(job("5h", "echo ran").out()).isEqualTo("ran\n");
            TestProcess plain = run("job", "--", "echo", "ran");
            assertThat(plain.exitCode()).isZero();
            assertThat(plain.out()).isEqualTo("ran\n");
            assertThat(job("5h", "echo ran").err()).contains("Not run");
        }

        @Test
        void repeatsWhatHasFailed() {
            assertThat(job("5m", "exit 3").exitCode()).isEqualTo(3);
            assertThat(job("5m", "echo ran").out()).isEqualTo("ran\n");
        }

        @Test
        void repeatsAJobAfterItsPeriod() {
            assertThat(job("1s", "echo ran").out()).isEqualTo("ran\n");
            Await.until(
                    "the success to grow old", () -> job("1s", "echo ran").out().equals("ran\n"));
        }

        @Test
        void thePeriodCountsFromTheStartOfTheLastRun() {
            // The job takes longer than the period, so at its end its success is old already.
            assertThat(job("300ms", "sleep 0.4; echo ran").out()).isEqualTo("ran\n");
            assertThat(job("5m", "echo ran").out()).isEqualTo("ran\n");
        }

        @Test
        void skipsTheRunsThatWaited() {
            TestProcess first = run(
                            "--once-per",
                            "5m",
                            "job",
                            "--",
                            "sh",
                            "-c",
                            "echo held; until test -e go; do sleep 0.05; done")
                    .awaitOut("held");
            TestProcess second =
                    run("--once-per", "5m", "job", "--", "sh", "-c", "echo ran").awaitErr("1st in line");
            assertThat(run("go", "--", "touch", "go").exitCode()).isZero();
            assertThat(first.exitCode()).isZero();
            assertThat(second.exitCode()).isZero();
            assertThat(second.out()).isEmpty();
            assertThat(second.err()).contains("Not run");
        }

        @Test
        void skipsQueuedRunsWhenTheJobOutlastsItsPeriod() {
            TestProcess blocker = hold("job");
            String[] slowJob = {"--once-per", "100ms", "job", "--", "sh", "-c", "sleep 0.2; echo ran"};
            TestProcess first = run(slowJob).awaitErr(" in line");
            TestProcess second = run(slowJob).awaitErr(" in line");

            blocker.signal("TERM");

            assertThat(first.exitCode()).isZero();
            assertThat(second.exitCode()).isZero();
            assertThat(first.out() + second.out()).isEqualTo("ran\n");
        }

        private TestProcess job(String period, String script) {
            TestProcess run = run("--once-per", period, "job", "--", "sh", "-c", script);
            run.exitCode();
            return run;
        }
    }

    @Nested
    class HoldAtLeast {

        @Test
        void keepsTheLockAfterTheCommandHasEnded() {
            long start = System.nanoTime();
            assertThat(run("--hold-at-least", "2s", "a", "--", "true").exitCode())
                    .isZero();
            assertThat(run("--wait", "20s", "a", "--", "true").exitCode()).isZero();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(2));
        }
    }
}
