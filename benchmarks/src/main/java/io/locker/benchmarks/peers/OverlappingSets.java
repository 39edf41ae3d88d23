package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.clients.Competitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Clients that each lock random sets from a common pool of names, on a thread of their own. */
final class OverlappingSets implements AutoCloseable {
    /** The pool has this many times as many names as a set. */
    private static final int POOL_FACTOR = 10;

    private final List<ComparedClient> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<String> held = ConcurrentHashMap.newKeySet();

    /** Opens clients, and lets each take a lock, so that their connections and sessions are ready. */
    void open(Competitor competitor, String address, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            ComparedClient client = competitor.open(address, ClientOptions.DEFAULTS);
            clients.add(client);
            ComparedLock first = client.lock("rows/first");
            first.acquire();
            first.release();
        }
    }

    /** Returns the multi-locks a second. Each client takes at least one, and finishes the one that it has begun. */
    double rate(int size, Duration length) throws Exception {
        String prefix = "rows/" + UUID.randomUUID() + "-";
        CompletionService<Integer> results = new ExecutorCompletionService<>(threads);
        long begin = System.nanoTime();
        long end = begin + length.toNanos();
        for (int i = 0; i < clients.size(); i++) {
            ComparedClient client = clients.get(i);
            Random random = new Random(i); // all competitors get the same sets
            Future<Integer> _ = results.submit(() -> {
                int cycles = 0;
                do {
                    cycle(client, pick(random, prefix, size));
                    cycles++;
                } while (System.nanoTime() - end < 0);
                return cycles;
            });
        }
        long cycles = 0;
        for (int i = 0; i < clients.size(); i++) {
            cycles += results.take().get();
        }
        return cycles * 1e9 / (System.nanoTime() - begin);
    }

    /** The names are sorted, because the peers take them in the given order, and could otherwise deadlock. */
    private static List<String> pick(Random random, String prefix, int size) {
        return random.ints(0, POOL_FACTOR * size)
                .distinct()
                .limit(size)
                .mapToObj(row -> prefix + row)
                .sorted()
                .toList();
    }

    private void cycle(ComparedClient client, List<String> names) throws Exception {
        ComparedLock lock = client.multiLock(names);
        lock.acquire();
        for (String name : names) {
            if (!held.add(name)) {
                throw new IllegalStateException("Two clients held a lock at once. name=" + name);
            }
        }
        names.forEach(held::remove);
        lock.release();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(ComparedClient::close);
    }
}
