package io.locker.jobs;

import static io.locker.jobs.JobInstances.HOUR;
import static io.locker.jobs.JobInstances.hour;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedJob;
import io.locker.api.DistributedLock;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A job warns of a dead run or a lost lock only if work may really be unfinished, or overlap. */
final class JobWarningsTest {
    private static final List<Logger> LOGGERS =
            List.of(Logger.getLogger("io.locker.jobs"), Logger.getLogger("io.locker.holds"));
    private static final Duration MAX_HOLD = Duration.ofSeconds(1);

    @AutoClose
    private final InterceptedJob shared = new InterceptedJob();

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().equals(Level.WARNING) && line.getMessage().contains(shared.name)) {
                warnings.add(line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        LOGGERS.forEach(logger -> logger.addHandler(handler));
    }

    @AfterEach
    void stopListening() {
        LOGGERS.forEach(logger -> logger.removeHandler(handler));
    }

    /** Leaves the history as an outage does that has delayed the record of the run's end. */
    private void runWithoutARecordedEnd(int tick) throws InterruptedException {
        DistributedLock history = shared.otherClient.lock(shared.name + "~runs");
        CompletableFuture<String> duringRun = new CompletableFuture<>();
        assertThat(shared.job.runOnceFor(
                        hour(tick),
                        hold -> duringRun.complete(
                                history.inspect().value().orElseThrow().text())))
                .isTrue();
        history.run(hold -> hold.attach(duringRun.join(), HOUR));
        assertThat(shared.other.inspect().state()).isEqualTo(JobState.DIED);
    }

    @Test
    void onlyAnotherInstanceReportsAFinishedRunAsDead() throws InterruptedException {
        runWithoutARecordedEnd(0);
        runWithoutARecordedEnd(1);
        assertThat(warnings).isEmpty();

        assertThat(shared.other.runOnceFor(hour(2), hold -> {})).isTrue();

        assertThat(warnings).singleElement().asString().contains("previous run has died", "holder=first");
    }

    @Test
    void aLockThatIsLostAfterTheWorkIsNoOverlap() throws InterruptedException {
        DistributedJob job = shared.job.withOptions(AcquireOptions.defaults().maxHold(MAX_HOLD));
        assertThat(job.runOnceFor(
                        hour(0),
                        hold -> shared.atNextSwapOf("~runs", recordOfEnd -> {
                            shared.time.advance(MAX_HOLD.multipliedBy(2));
                            assertThat(hold.isValid()).isFalse();
                            return recordOfEnd.get();
                        })))
                .isTrue();

        // One thread writes the log, so this warning follows any about the first run.
        CompletableFuture<String> token = new CompletableFuture<>();
        assertThatThrownBy(() -> job.runNow(hold -> {
                    token.complete("token=" + hold.token());
                    shared.time.advance(MAX_HOLD.multipliedBy(2));
                }))
                .isInstanceOf(LockLostException.class);
        Await.until("the loss is logged", () -> warnings.stream().anyMatch(line -> line.contains(token.join())));

        assertThat(warnings).singleElement().asString().contains("may overlap");
    }
}
