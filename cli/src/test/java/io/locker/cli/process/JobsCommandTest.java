package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code locker run} records runs, and {@code locker jobs} lists and checks them. */
@Tag("ci")
final class JobsCommandTest extends CommandTest {

    @Test
    void failuresAndSuccessesAreRecordedButSkippedRunsAreNot() {
        assertThat(run("--once-per", "1h", "job", "--", "sh", "-c", "exit 3").exitCode())
                .isEqualTo(3);
        assertThat(output(1, "jobs", "--succeeded-within", "1h")).startsWith("job  failed with exit code 3, ");

        String token = output(0, "run", "--once-per", "1h", "job", "--", "sh", "-c", "echo $LOCKER_TOKEN")
                .strip();
        assertThat(output(0, "run", "--once-per", "1h", "job", "--", "echo", "ran"))
                .isEmpty();

        assertThat(output(0, "jobs", "--succeeded-within", "1h", "--json", "job"))
                .matches("(?s).*\"exitCode\":0,\"token\":\"" + token + "\"},\\{[^{]*\"exitCode\":3,[^{]*");
        assertThat(output(0, "ls")).isEqualTo("job  free\n");
        // Earlier versions honour --once-per only if the value has exactly this form.
        assertThat(output(0, "show", "job"))
                .containsPattern("value \"locker run succeeded, started \\d+ ms before this\",");
    }

    @Test
    void aCheckFailsForAJobWithoutRecordedRuns() {
        assertThat(output(1, "jobs", "--succeeded-within", "1h")).isEmpty();
        assertThat(output(0, "run", "--once-per", "1h", "--no-history", "a", "--", "true"))
                .isEmpty();
        assertThat(output(0, "run", "--history", "b", "--", "true")).isEmpty();
        assertThat(output(1, "jobs", "--succeeded-within", "1h", "a", "b"))
                .startsWith("a  no recorded runs\nb  succeeded ");

        assertThat(output(0, "jobs", "--forget", "b")).isEmpty();

        TestProcess none = locker("jobs");
        assertThat(none.exitCode()).isZero();
        assertThat(none.err()).contains("No recorded jobs were found. place=file:");
        TestProcess json = locker("jobs", "--json");
        assertThat(json.exitCode()).isZero();
        assertThat(json.out() + json.err()).isEqualTo("[]\n");
    }

    @Test
    void theCommandAndJavaShareTheirRecords() throws InterruptedException {
        try (Locker locker = Locker.open(at(), LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            DistributedJob job = locker.job("job");
            assertThatThrownBy(() -> job.runOnceFor(Instant.EPOCH, hold -> {
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);

            assertThat(output(1, "jobs", "--check")).startsWith("job  failed with java.lang.ArithmeticException, ");
            assertThat(output(0, "top", "--once"))
                    .contains("java.lang.ArithmeticException")
                    .doesNotContain("~ticks");
            assertThat(output(0, "ls")).isEmpty();
            assertThat(output(0, "run", "--once-per", "1h", "job", "--", "echo", "ran"))
                    .isEqualTo("ran\n");
            assertThat(output(0, "jobs", "job")).contains("  exit code 0 after ");

            assertThat(job.runOncePer(Duration.ofHours(1), Hold::check)).isFalse();
            assertThat(job.inspect().runs())
                    .extracting(JobInfo.Run::state)
                    .containsExactly(JobState.SUCCEEDED, JobState.FAILED);
        }
    }

    @Test
    void aJavaJobIsDescribedInItsOwnWordsWithItsNextTick() throws InterruptedException {
        LockerOptions options = LockerOptions.defaults().withRequestTimeout(Await.SOON);
        try (Locker locker = Locker.open(at(), options.withHolder("shop on vm:1282"))) {
            DistributedJob job = locker.job("job");
            assertThat(job.runOnceFor(Instant.EPOCH, Hold::check)).isTrue();
            Instant tick = Instant.EPOCH.plusSeconds(60);
            assertThatThrownBy(() -> job.runOnceFor(tick, tick.plus(Duration.ofDays(1)), hold -> {
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
        }

        assertThat(output(0, "jobs", "job"))
                .containsSubsequence(
                        " ago in shop on vm (pid 1282); ",
                        "; next tick at 1970-01-02T00:01:00Z\n",
                        "  java.lang.ArithmeticException after ",
                        "  succeeded after ")
                .doesNotContain("exit code", "on shop");
    }

    @Test
    void aPausedJobIsSkippedAndShownUntilItIsResumed() {
        assertThat(output(0, "run", "--history", "other", "--", "true")).isEmpty();
        TestProcess pause = locker("jobs", "--pause", "job");
        assertThat(pause.exitCode()).isZero();
        assertThat(pause.err()).contains("check its name", "locker jobs --forget");

        assertThat(output(0, "run", "--once-per", "1h", "job", "--", "echo", "ran"))
                .isEmpty();
        assertThat(output(0, "jobs", "--check")).startsWith("job  paused by " + System.getProperty("user.name"));
        assertThat(output(0, "jobs", "--json", "job")).contains("\"missedCount\":0", "\"paused\":{\"by\":");
        assertThat(output(0, "top", "--once")).contains("paused by").doesNotContain("~schedule", "UNKNOWN");

        assertThat(output(0, "jobs", "--resume", "job")).isEmpty();
        assertThat(output(0, "run", "--once-per", "1h", "job", "--", "echo", "ran"))
                .isEqualTo("ran\n");
    }

    @Test
    void forgettingAPausedJobSaysThatThePauseHasEnded() {
        assertThat(output(0, "run", "--history", "other", "--", "true")).isEmpty();
        assertThat(output(0, "jobs", "--pause", "job")).isEmpty();

        TestProcess forget = locker("jobs", "--forget", "job", "other");

        assertThat(forget.exitCode()).isZero();
        assertThat(forget.err()).containsOnlyOnce("no longer paused").contains("still scheduled. name=job");
    }

    private String output(int exitCode, String... arguments) {
        TestProcess process = locker(arguments);
        assertThat(process.exitCode()).as(process::err).isEqualTo(exitCode);
        return process.out();
    }
}
