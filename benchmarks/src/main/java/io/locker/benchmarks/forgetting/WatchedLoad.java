package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients of one library that compete for a few locks. A holder works in short steps, asks its library before each
 * whether the hold is valid, and stops if it is not.
 */
final class WatchedLoad implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final long STEP_MILLIS = 100;

    /**
     * The steps in one hold of each lock. Short holds meet a failover in mid-grant, and long ones outlast a restart.
     */
    private static final int[] STEPS = {1, 1, 1, 1, 5, 5, 5, 5, 20, 20, 40, 40};

    private final List<ComparedClient> clients = new ArrayList<>();
    private final List<Thread> workers = new ArrayList<>();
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

    /** Opens the clients, and starts a thread for each client and lock. */
    void start(Callable<ComparedClient> open) throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(open.call());
        }
        for (int at = 0; at < STEPS.length; at++) {
            Resource resource = new Resource(STEPS[at], new AtomicLong(), new AtomicInteger());
            for (ComparedClient client : clients) {
                ComparedLock lock = client.lock("load/" + at);
                Thread worker = new Thread(() -> compete(lock, resource), "load-" + at);
                worker.setDaemon(true);
                workers.add(worker);
                worker.start();
            }
        }
    }

    private void compete(ComparedLock lock, Resource resource) {
        while (!closed) {
            try {
                lock.acquire();
                try {
                    work(lock, resource);
                } finally {
                    lock.release();
                }
            } catch (Exception outageOrLoss) {
                step(); // a library that fails at once must not take the processor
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
            step();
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

    private static void step() {
        try {
            Thread.sleep(STEP_MILLIS);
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
