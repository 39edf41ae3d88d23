package io.locker.kubernetes;

import static io.locker.api.AcquireOptions.within;
import static io.locker.testkit.Await.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two API servers on one etcd, of which each is killed once. Two proxies stand for the load balancers. */
@Tag("slow")
final class KubernetesTwoServersTest {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int HOLDS_PER_PHASE = 20;
    private static final LockerOptions OPTIONS = LockerOptions.defaults()
            .withLease(PATIENCE)
            .withRequestTimeout(Await.SOON)
            .withKeptLocks(false);

    private final KubernetesLaunchConfig cluster = KubernetesLaunchConfig.newCluster();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Worker> workers = new ArrayList<>();
    private final List<FencingToken> tokens = new CopyOnWriteArrayList<>();
    private final AtomicInteger counter = new AtomicInteger();
    private volatile boolean isOver;

    private record Worker(AtomicInteger holds, Future<?> run) {}

    @AfterEach
    void stopWorkers() {
        threads.shutdownNow();
    }

    @Test
    void aCounterStaysExactThroughAKillAndARestart() throws Exception {
        try (TestServer first = TestServers.own(cluster);
                TestServer second = TestServers.own(cluster);
                FaultProxy left = new FaultProxy(first.port());
                FaultProxy right = new FaultProxy(second.port());
                Locker keeper = Locker.open(cluster.url(left.port()), OPTIONS)) {
            Hold kept = keeper.lock("kept").acquire(within(PATIENCE));
            List.of(left, left, right, right).forEach(proxy -> startWorker(cluster.url(proxy.port())));
            awaitProgress("on both servers");

            first.kill();
            left.leadTo(second.port());
            awaitProgress("on the second server");

            first.launch();
            left.leadTo(first.port());
            left.cut();
            Await.until(PATIENCE, "the restarted server serves a new client", () -> servesANewClient(first));
            awaitProgress("after the restart");

            second.kill();
            right.leadTo(first.port());
            awaitProgress("on the restarted server");

            isOver = true;
            for (Worker worker : workers) {
                Await.get(worker.run(), PATIENCE);
            }
            assertThat(counter).hasValue(tokens.size());
            assertThat(tokens).isSorted().doesNotHaveDuplicates();
            assertThat(kept.release()).isEqualTo(Release.RELEASED);
        }
    }

    private void startWorker(String address) {
        AtomicInteger holds = new AtomicInteger();
        workers.add(new Worker(holds, threads.submit(() -> {
            try (Locker locker = Locker.open(address, OPTIONS)) {
                while (!isOver) {
                    increment(locker);
                    holds.incrementAndGet();
                }
            }
            return null;
        })));
    }

    /** A second holder would overwrite an increment. */
    private void increment(Locker locker) throws InterruptedException {
        try (Hold hold = locker.lock("counter").acquire(within(PATIENCE))) {
            int read = counter.get();
            tokens.add(hold.token());
            Await.letPass(Duration.ofMillis(10));
            counter.set(read + 1);
        }
    }

    private void awaitProgress(String phase) throws ExecutionException {
        for (Worker worker : workers) {
            int goal = worker.holds().get() + HOLDS_PER_PHASE / workers.size();
            Await.until(
                    PATIENCE,
                    "each worker gets the lock " + phase,
                    () -> worker.holds().get() >= goal || worker.run().isDone());
            if (worker.run().isDone()) {
                Await.get(worker.run());
            }
        }
    }

    /** A starting server denies everything, which must look like an outage. */
    private static boolean servesANewClient(TestServer server) {
        try (LeaseStore store = LeaseStore.of(KubernetesTestStore.request(server.url(), TimeSource.system()))) {
            return !store.list("l", "", 1, EVENTUALLY).isEmpty();
        } catch (BackendUnavailableException e) {
            assertThat(e).matches(BackendUnavailableException::mayPass);
            return false;
        }
    }
}
