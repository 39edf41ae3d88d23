package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Clients of one library that compete for a few lasting locks, and for a stream of new names. A holder works in short
 * steps, asks its library before each whether the hold is valid, and stops if it is not.
 */
final class WatchedLoad implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final long RETRY_MILLIS = 100;

    /**
     * The steps in one hold of each lock. Short holds meet a failover in mid-grant, and long ones outlast a restart.
     */
    private static final int[] STEPS = {1, 5, 5, 20, 40, 40};

    /** Each lane has all clients ask for a new name at the same moment, once in this period. */
    private static final long PERIOD_MILLIS = 600;

    private static final int LANES = 4;

    private final Duration step;
    private final List<ComparedClient> clients = new ArrayList<>();
    private final List<Thread> workers = new ArrayList<>();
    private final Map<String, Resource> resources = new ConcurrentHashMap<>();
    private final AtomicLong grants = new AtomicLong();
    private final AtomicLong validTogether = new AtomicLong();
    private final AtomicLong workingTogether = new AtomicLong();
    private volatile boolean closed;

    /**
     * The totals so far.
     *
     * @param validTogether the holds that their library called valid after the next grant of their lock
     * @param workingTogether the holds that began a step while another holder of their lock was in one
     */
    record Counts(long grants, long validTogether, long workingTogether) {
        long overlaps() {
            return validTogether + workingTogether;
        }
    }

    /** What the holders of one lock see of each other. */
    private record Resource(int steps, AtomicLong lastGrant, AtomicInteger working) {}

    WatchedLoad(Duration step) {
        this.step = step;
    }

    /** Opens the clients, and starts a thread for each client and each lasting lock or lane. */
    void start(Callable<ComparedClient> open) throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(open.call());
        }
        for (ComparedClient client : clients) {
            for (int at = 0; at < STEPS.length; at++) {
                String name = "lasting/" + at;
                startWorker(client, () -> name, STEPS[at]);
            }
            for (int at = 0; at < LANES; at++) {
                long offset = at * PERIOD_MILLIS / LANES;
                startWorker(client, () -> awaitNewName(offset), 1);
            }
        }
    }

    private static String awaitNewName(long offset) {
        long now = System.nanoTime() / 1_000_000;
        long delay = PERIOD_MILLIS - Math.floorMod(now - offset, PERIOD_MILLIS);
        sleep(delay);
        return "new/" + (now + delay);
    }

    private void startWorker(ComparedClient client, Supplier<String> names, int steps) {
        Thread worker = new Thread(() -> compete(client, names, steps), "load");
        worker.setDaemon(true);
        workers.add(worker);
        worker.start();
    }

    private void compete(ComparedClient client, Supplier<String> names, int steps) {
        while (!closed) {
            String name = names.get();
            Resource resource = resources.computeIfAbsent(
                    name, first -> new Resource(steps, new AtomicLong(), new AtomicInteger()));
            try {
                ComparedLock lock = client.lock(name);
                lock.acquire();
                try {
                    work(lock, resource);
                } finally {
                    lock.release();
                }
            } catch (Exception outageOrLoss) {
                sleep(RETRY_MILLIS); // a library that fails at once must not take the processor
            }
        }
    }

    private void work(ComparedLock lock, Resource resource) {
        if (!lock.isValid()) {
            return;
        }
        long own = grants.incrementAndGet();
        resource.lastGrant.set(own);
        boolean hasMetAnother = false;
        for (int done = 0; done < resource.steps && !closed; done++) {
            if (resource.working.incrementAndGet() > 1 && !hasMetAnother) {
                hasMetAnother = true;
                workingTogether.incrementAndGet();
            }
            sleep(step.toMillis());
            resource.working.decrementAndGet();
            boolean hasSuccessor = resource.lastGrant.get() != own;
            if (!lock.isValid()) {
                return;
            }
            if (hasSuccessor) {
                validTogether.incrementAndGet();
                return;
            }
        }
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    Counts counts() {
        return new Counts(grants.get(), validTogether.get(), workingTogether.get());
    }

    @Override
    public void close() {
        closed = true;
        workers.forEach(Thread::interrupt);
        clients.forEach(ComparedClient::close);
    }
}
