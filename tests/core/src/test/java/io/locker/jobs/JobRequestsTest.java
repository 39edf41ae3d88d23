package io.locker.jobs;

import static io.locker.jobs.JobInstances.hour;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.MemoryLog;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testkit.contract.ServiceLockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testkit.service.MemoryService;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import io.locker.versioned.VersionedBackend;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The number of requests that a tick costs on each kind of backend. */
final class JobRequestsTest {
    private static final Duration BETWEEN_TICKS = Duration.ofSeconds(20);
    private static final Set<String> REQUESTS = Set.of("get", "getAll", "put", "delete", "list", "scan");
    private static final int ROUNDS = 15;

    private final VirtualTime time = new VirtualTime();
    private final List<Instance> instances = new ArrayList<>();

    private record Instance(Locker locker, LongSupplier requests) {}

    /** The requests of the winner before the work and in all, and of an instance that comes after it. */
    private record Cost(long beforeWork, long winner, long loser) {}

    @AfterEach
    void closeClients() {
        instances.forEach(instance -> instance.locker.close());
    }

    private static LockerOptions options(TimeSource time) {
        return LockerOptions.defaults()
                .withTime(time)
                .withLease(Duration.ofDays(1))
                .withRequestTimeout(Await.SOON)
                .withKeptLocks(false);
    }

    private void connectTwice(LockSubject backend) {
        for (int i = 0; i < 2; i++) {
            LockSubject.Client client = backend.open(options(time));
            instances.add(
                    new Instance(client.locker(), () -> client.faults().calls().roundTrips()));
        }
    }

    /** On virtual time, the caller and a worker send a tick's requests, so heartbeats and clean-ups can be left out. */
    private void connectTwice(MemoryVersionedServer server, TimeSource clock) {
        Thread caller = Thread.currentThread();
        for (int i = 0; i < 2; i++) {
            VersionedStore target = server.connect(clock);
            AtomicLong requests = new AtomicLong();
            VersionedStore counted = (VersionedStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {VersionedStore.class}, (self, method, arguments) -> {
                        Thread sender = Thread.currentThread();
                        boolean counts = clock.followsRealTime()
                                || caller.equals(sender)
                                || sender.getName().startsWith("locker-worker");
                        if (counts && REQUESTS.contains(method.getName())) {
                            requests.incrementAndGet();
                        }
                        return method.invoke(target, arguments);
                    });
            StoreBackend backend = VersionedBackend.open(counted, request("memory:", clock));
            instances.add(new Instance(Locker.using(backend, options(clock)), requests::get));
        }
    }

    private static OpenRequest request(String address, TimeSource clock) {
        return new OpenRequest(BackendUri.parse(address), Await.SOON, clock);
    }

    private static Cost tick(int number, Instance winner, Instance loser) throws InterruptedException {
        long start = winner.requests.getAsLong();
        AtomicLong atWork = new AtomicLong();
        assertThat(winner.locker
                        .job("job")
                        .runOnceFor(hour(number), hour(number + 1), hold -> atWork.set(winner.requests.getAsLong())))
                .isTrue();
        long end = winner.requests.getAsLong();
        long losersStart = loser.requests.getAsLong();
        assertThat(loser.locker.job("job").runOnceFor(hour(number), hour(number + 1), hold -> {}))
                .isFalse();
        return new Cost(atWork.get() - start, end - start, loser.requests.getAsLong() - losersStart);
    }

    /**
     * Returns the median cost, because background work can add a request or take one over. The first ticks do not
     * count, because they create the records and the sessions.
     */
    private Cost steadyCost(boolean winnerChanges, Runnable pause) throws InterruptedException {
        List<Cost> costs = new ArrayList<>();
        for (int number = 0; number < instances.size() + ROUNDS; number++) {
            int winner = winnerChanges ? number % 2 : 0;
            costs.add(tick(number, instances.get(winner), instances.get(1 - winner)));
            pause.run();
        }
        List<Cost> steady = costs.subList(instances.size(), costs.size());
        return new Cost(median(steady, Cost::beforeWork), median(steady, Cost::winner), median(steady, Cost::loser));
    }

    private static long median(List<Cost> costs, ToLongFunction<Cost> part) {
        return costs.stream().mapToLong(part).sorted().toArray()[costs.size() / 2];
    }

    /** The loser reads the pause beside the ticks, unless it has its answer before that read begins. */
    private static void assertCostOnStore(Cost cost, long beforeWork, long winner) {
        assertThat(cost).isIn(new Cost(beforeWork, winner, 1), new Cost(beforeWork, winner, 2));
    }

    private Cost steadyCost(boolean winnerChanges) throws InterruptedException {
        return steadyCost(winnerChanges, () -> time.advance(BETWEEN_TICKS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onAStore(boolean winnerChanges) throws InterruptedException {
        OpenRequest request = request("memory:" + UUID.randomUUID(), time);
        connectTwice(new StoreLockSubject(options -> (StoreBackend) new MemoryBackendProvider().open(request)));

        assertCostOnStore(steadyCost(winnerChanges), 6, 9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onAVersionedStore(boolean winnerChanges) throws InterruptedException {
        MemoryVersionedServer server = new MemoryVersionedServer(time, Feature.CLOCK);
        connectTwice(server, time);
        Runnable pause = () -> {
            time.advance(BETWEEN_TICKS);
            Await.until("only the three records have a key", () -> {
                time.advance(Duration.ofSeconds(1));
                return server.items().subMap("l", "m").size() == 3;
            });
        };

        assertCostOnStore(steadyCost(winnerChanges, pause), 8, 11);
    }

    /** The key of the job's lock then still exists. A client checks for knocks only on a clock that runs. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ticksInQuickSuccessionCostNoMoreOnAVersionedStore(boolean winnerChanges) throws InterruptedException {
        TimeSource running = new SkippingTime();
        connectTwice(new MemoryVersionedServer(running, Feature.CLOCK), running);

        Cost cost = steadyCost(winnerChanges, () -> {});

        assertThat(cost.beforeWork).isBetween(6L, 8L);
        assertThat(cost.winner).isBetween(9L, 11L);
        assertThat(cost.loser).isBetween(1L, 2L);
    }

    @Test
    void afterARivalsRecentTickNoWriteIsRefused() throws InterruptedException {
        connectTwice(new MemoryVersionedServer(time, Feature.CLOCK), time);

        assertCostOnStore(steadyCost(true, () -> {}), 7, 10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onALog(boolean winnerChanges) throws InterruptedException {
        MemoryLog log = new MemoryLog(time);
        connectTwice(new LogLockSubject(options -> log.open()));

        assertThat(steadyCost(winnerChanges)).isEqualTo(new Cost(9, 18, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onAService(boolean winnerChanges) throws InterruptedException {
        try (MemoryService service = new MemoryService(time)) {
            connectTwice(new ServiceLockSubject(options -> service.open()));

            assertThat(steadyCost(winnerChanges)).isEqualTo(new Cost(9, 18, 1));
            closeClients();
        }
    }
}
