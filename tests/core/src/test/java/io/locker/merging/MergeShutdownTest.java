package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.MergePoint;
import io.locker.api.WorkerOptions;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class MergeShutdownTest extends MergingFixture {

    @Test
    void closeReportsOperationsThatNoWorkerSawAsNotApplied() throws Exception {
        Locker client = client();
        MergePoint<String, String> point = gatedPoint(client, "a");
        List<CompletableFuture<String>> calls = new ArrayList<>();
        Hold gather = client.lock("a").acquire();
        for (int i = 0; i < 3_000; i++) {
            calls.add(point.submitAsync(""));
        }
        gather.close();
        awaitStarted(1);
        CompletableFuture<?> _ = point.submitAsync("").whenComplete((result, closed) -> gate.complete(true));

        client.close();

        assertThat(outcomes(calls.subList(0, 1_000))).containsOnly("done");
        assertThat(outcomes(calls.subList(1_000, 3_000))).containsOnly("BackendUnavailableException");
    }

    @Test
    void drainFinishesPendingWorkAndRefusesNewWork() throws Exception {
        Locker client = client(WorkerOptions.defaults().withMaxConcurrency(2));
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            calls.add(gatedPoint(client, "a" + i % 10).submitAsync(""));
        }

        assertThat(client.drain(Duration.ofMillis(1))).isFalse();
        assertThatThrownBy(() -> gatedPoint(client, "b").submit("")).hasMessageContaining("draining");
        gate.complete(true);
        assertThat(client.drain(Duration.ofMinutes(2))).isTrue();
        client.close();
        assertThat(outcomes(calls)).containsOnly("done");
    }

    @Test
    void drainRefusesACallbackBecauseItWouldWaitForItself() throws Exception {
        Locker client = client();
        CompletableFuture<Throwable> thrown = new CompletableFuture<>();
        CompletableFuture<?> _ = gatedPoint(client, "a")
                .submitAsync("")
                .thenRun(() -> thrown.complete(catchThrowable(() -> client.drain(Duration.ofSeconds(1)))));

        gate.complete(true);

        assertThat(thrown.get()).isInstanceOf(IllegalStateException.class).hasMessageContaining("callback");
    }

    @Test
    void drainEndsWhenTheLastCallerOfAWaitingFlightLeaves() throws Exception {
        Locker client = client();
        Hold blocker = client().lock("a").acquire();
        CompletableFuture<String> call = client.singleFlight("a").getAsync(() -> "unused");
        FutureTask<Boolean> drained = new FutureTask<>(() -> client.drain(Duration.ofHours(1)));
        Thread draining = new Thread(drained);
        draining.setDaemon(true);
        draining.start();
        Await.until("drain waits", () -> draining.getState() == Thread.State.WAITING);

        call.cancel(false);

        assertThat(Await.get(drained)).isTrue();
        blocker.close();
    }
}
