package io.locker.jdbc.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.internal.work.InterruptSwitch;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An interrupt would close an H2 file for the whole process, so a loss sends none. */
class H2InterruptTest {
    @TempDir
    private Path directory;

    private static void lose(Hold hold) {
        try {
            hold.extend(Duration.ofMillis(1), Duration.ZERO);
        } catch (LockLostException _) {
            // The millisecond has passed within the call.
        }
    }

    @Test
    void aLossDoesNotInterruptABodyButStillFailsItsCall() {
        try (Locker locker = Locker.open("jdbc:h2:" + directory.resolve("locks"))) {
            assertThatThrownBy(() -> locker.lock("a").run(hold -> {
                        lose(hold);
                        Await.loss(hold);
                        Thread.sleep(200);
                    }))
                    .isInstanceOf(LockLostException.class)
                    .hasNoCause();
        }
    }

    @Test
    void aLossInterruptsABodyIfTheDatabaseHasNoFile() {
        try (Locker locker = Locker.open(TestDatabase.newH2Url())) {
            assertThatThrownBy(() -> locker.lock("a").run(hold -> {
                        lose(hold);
                        Thread.sleep(Await.EVENTUALLY);
                    }))
                    .isInstanceOf(LockLostException.class)
                    .hasCauseInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void aClosingClientStillStopsItsLeader() {
        CompletableFuture<Boolean> began = new CompletableFuture<>();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        try (Locker locker = Locker.open("jdbc:h2:" + directory.resolve("locks"))) {
            Candidate _ = locker.election("a").join("leader", _ -> {
                try {
                    began.complete(true);
                    new CountDownLatch(1).await();
                } finally {
                    ended.complete(true);
                }
            });
            Await.until("the body runs", began::isDone);
        }

        Await.until("the body has ended", ended::isDone);
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:./app, true",
        "jdbc:h2:file:/data/app;DB_CLOSE_DELAY=-1, true",
        "jdbc:h2:C:/data/app, true",
        "jdbc:h2:split:nio:~/app, true",
        "jdbc:h2:async:~/app, false",
        "jdbc:h2:file:retry:/data/app, false",
        "jdbc:h2:mem:app, false",
        "jdbc:h2:memFS:app, false",
        "jdbc:h2:tcp://db/app, false",
        "jdbc:sqlite:app.db, false"
    })
    void onlyAPlainFileIsClosedByAnInterrupt(String url, boolean isClosed) {
        assertThat(InterruptSwitch.closes(url)).isEqualTo(isClosed);
    }
}
