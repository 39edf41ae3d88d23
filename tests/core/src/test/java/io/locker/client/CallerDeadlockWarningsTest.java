package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.WorkerOptions;
import io.locker.testkit.Await;
import io.locker.testsupport.RecordedWarnings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the log says of the deadlocks that a program can cause with the client's threads. */
@Tag("ci")
final class CallerDeadlockWarningsTest {
    private static final LockerOptions OPTIONS = LockerOptions.defaults().withLease(Duration.ofMinutes(5));

    /** No other test has this number of workers, which is all that their warning says of the client. */
    private static final int WORKERS = 7;

    @Test
    void aBlockingAcquireInAStageIsLoggedWithItsRemedy() throws Exception {
        try (RecordedWarnings warnings = RecordedWarnings.containing("name=stage/inner");
                Locker other = Locker.open("memory:blocked-stage", OPTIONS);
                Locker client = Locker.open("memory:blocked-stage", OPTIONS)) {
            Hold outer = other.lock("stage/outer").acquire();
            Hold inner = other.lock("stage/inner").acquire();
            CompletableFuture<?> blocked = client.lock("stage/outer")
                    .acquireAsync()
                    .thenAccept(hold -> {
                        try (hold) {
                            client.lock("stage/inner").acquire().close();
                        } catch (InterruptedException e) {
                            throw new CompletionException(e);
                        }
                    });
            outer.close();

            assertThat(warnings.awaitFirst())
                    .startsWith("A callback has been waiting for a lock for five seconds")
                    .contains("thenCompose");
            inner.close();
            Await.get(blocked);
        }
    }

    @Test
    void workersThatStallAreLoggedWithoutAFurtherSubmit() throws Exception {
        LockerOptions options = OPTIONS.withWorkers(WorkerOptions.defaults().withMaxConcurrency(WORKERS));
        try (RecordedWarnings warnings = RecordedWarnings.containing("maxConcurrency=" + WORKERS);
                Locker client = Locker.open("memory:", options)) {
            MergePoint.Worker<String, String> worker = batch -> {
                client.lock("shared").acquire().close();
                batch.settleAll("done");
            };
            Hold hold = client.lock("shared").acquire();
            List<CompletableFuture<String>> results = IntStream.rangeClosed(0, WORKERS)
                    .mapToObj(index -> client.mergePoint("point/" + index, MergeOptions.text(), worker)
                            .submitAsync("work"))
                    .toList();

            assertThat(warnings.awaitFirst())
                    .startsWith("All workers have been busy for five seconds")
                    .contains("release that lock before you submit");
            hold.close();
            for (CompletableFuture<String> result : results) {
                assertThat(Await.get(result)).isEqualTo("done");
            }
        }
    }
}
