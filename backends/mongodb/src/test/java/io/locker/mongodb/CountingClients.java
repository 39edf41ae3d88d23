package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.testkit.Await;
import io.locker.testkit.process.RetryingClientOpener;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Clients that take turns to increment a counter, which nothing but their lock protects. */
final class CountingClients implements AutoCloseable {
    private static final int CLIENTS = 3;

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Queue<Long> tokens = new ConcurrentLinkedQueue<>();
    private final Set<Integer> served = ConcurrentHashMap.newKeySet();
    private final List<Future<Boolean>> clients;
    private volatile int counter;
    private volatile boolean ending;

    CountingClients(String address) {
        clients = IntStream.range(0, CLIENTS)
                .mapToObj(client -> threads.submit(() -> work(address, client)))
                .toList();
    }

    /** Waits until each client has had the lock twice, so at least once by a grant that follows this call. */
    void awaitEverybody() {
        for (int round = 0; round < 2; round++) {
            served.clear();
            Await.until(Await.EVENTUALLY, "each client has had the lock again", () -> served.size() == CLIENTS);
        }
    }

    /** Ends the clients, and checks that no increment was lost and that each token exceeds the previous one. */
    void verify() throws ExecutionException {
        ending = true;
        for (Future<Boolean> client : clients) {
            assertThat(Await.get(client, Await.EVENTUALLY)).isTrue();
        }
        System.out.println("holds=" + tokens.size() + " counter=" + counter);
        assertThat(List.copyOf(tokens)).hasSize(counter).isSorted().doesNotHaveDuplicates();
    }

    /** The lease outlasts each outage, so that no hold ends while its client counts. */
    private boolean work(String address, int client) throws InterruptedException {
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofMinutes(2));
        try (Locker locker = RetryingClientOpener.patiently(address, options)) {
            while (!ending) {
                try (Hold hold = locker.lock("counter").acquire(within(Await.SOON))) {
                    int before = counter;
                    tokens.add(hold.token().value());
                    Await.letPass(Duration.ofMillis(20));
                    counter = before + 1;
                    served.add(client);
                } catch (LockException noTurn) {
                    // The cluster was away for too long: ask again.
                }
            }
        }
        return true;
    }

    @Override
    public void close() {
        ending = true;
        threads.shutdownNow();
    }
}
