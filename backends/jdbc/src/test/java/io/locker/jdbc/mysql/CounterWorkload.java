package io.locker.jdbc.mysql;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** Clients that contend for one lock, under which they read and write a counter without any other protection. */
final class CounterWorkload implements AutoCloseable {
    private static final int CLIENTS = 4;

    /** The last client opens anew for each hold, as a command does. */
    private static final int SHORT_LIVED = CLIENTS - 1;

    private final String address;
    private final LockerOptions options;
    private final AtomicInteger counter = new AtomicInteger();
    private final AtomicIntegerArray holds = new AtomicIntegerArray(CLIENTS);
    private final Queue<Long> tokens = new ConcurrentLinkedQueue<>();
    private final List<FutureTask<Boolean>> clients = new ArrayList<>();
    private volatile boolean ending;

    CounterWorkload(String address, LockerOptions options) {
        this.address = address;
        this.options = options;
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            clients.add(new FutureTask<>(() -> run(client)));
            new Thread(clients.get(i), "client-" + i).start();
        }
    }

    private boolean run(int client) throws InterruptedException {
        while (!ending) {
            try (Locker locker = Locker.open(address, options)) {
                do {
                    count(locker, client);
                } while (!ending && client != SHORT_LIVED);
            } catch (LockException noPrimary) {
                Await.letPass(Duration.ofMillis(100));
            }
        }
        return true;
    }

    private void count(Locker locker, int client) throws InterruptedException {
        try (Hold hold = locker.lock("counter").acquire(within(Duration.ofSeconds(10)))) {
            int seen = counter.get();
            tokens.add(hold.token().value());
            Await.letPass(Duration.ofMillis(20));
            counter.set(seen + 1);
            holds.incrementAndGet(client);
        } catch (LockException failingOver) {
            Await.letPass(Duration.ofMillis(100));
        }
    }

    /** Waits until each client has held the lock several more times. */
    void awaitProgress() {
        awaitProgressOfFirst(CLIENTS);
    }

    /** As {@link #awaitProgress}, without the client that opens anew. */
    void awaitProgressOfRunningClients() {
        awaitProgressOfFirst(SHORT_LIVED);
    }

    private void awaitProgressOfFirst(int count) {
        for (int i = 0; i < count; i++) {
            int client = i;
            int goal = holds.get(client) + 5;
            Await.until(Duration.ofMinutes(3), "client " + client + " counts", () -> holds.get(client) >= goal);
        }
    }

    /** Stops the clients, and checks that no increment was lost and that each token exceeds the one before. */
    void assertExact() throws ExecutionException {
        close();
        for (FutureTask<Boolean> client : clients) {
            Await.get(client, Await.EVENTUALLY);
        }
        assertThat(List.copyOf(tokens)).hasSize(counter.get()).isSorted().doesNotHaveDuplicates();
    }

    @Override
    public void close() {
        ending = true;
    }
}
