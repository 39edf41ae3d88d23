package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.WorkerOptions;
import io.locker.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class WorkerThreadsTest extends MergingFixture {

    @Test
    void tenThousandNamesShareTheConfiguredThreads() throws Exception {
        Locker client = client(WorkerOptions.defaults().withMaxConcurrency(8));
        int before = Thread.getAllStackTraces().size();
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            calls.add(gatedPoint(client, "account/" + i).submitAsync(""));
        }
        awaitStarted(8);

        assertThat(started).hasValue(8);
        gate.complete(true);
        assertThat(outcomes(calls)).containsOnly("done");
        assertThat(Thread.getAllStackTraces().size() - before).isLessThan(40);
    }

    @Test
    void aClientWithoutAFreeWorkerPassesTheLockOn() throws Exception {
        Locker busy = client(WorkerOptions.defaults().withMaxConcurrency(1));
        DistributedLock lock = client().lock("a");
        Hold hold = lock.acquire();
        CompletableFuture<String> waiting = gatedPoint(busy, "a").submitAsync("");
        awaitWaiters("a", 1);
        CompletableFuture<String> running = gatedPoint(busy, "b").submitAsync("");
        awaitStarted(1);

        hold.close();
        Await.get(lock.acquireAsync()).close();

        gate.complete(true);
        assertThat(outcomes(List.of(waiting, running))).containsOnly("done");
    }
}
