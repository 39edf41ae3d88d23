package io.locker.testsupport.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.OutcomeUnknownException;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Callers that take one lock again and again, each on a thread of its own. It counts their holds and any overlap. */
final class Crowd implements AutoCloseable {
    private static final Duration WORK = Duration.ofMillis(5);

    private final String name = "progress/" + UUID.randomUUID();
    private final List<CompletableFuture<Void>> callers = new ArrayList<>();
    private final Set<Hold> inside = ConcurrentHashMap.newKeySet();
    private final AtomicInteger holds = new AtomicInteger();
    private final AtomicInteger overlaps = new AtomicInteger();
    private volatile boolean stopped;

    DistributedLock lockOf(DistantClient client, LockMode mode) {
        DistributedLock lock = client.locker().lock(name);
        return mode == LockMode.SHARED ? lock.shared() : lock;
    }

    /** Adds a caller, and returns the counter of its holds. */
    AtomicInteger add(DistributedLock lock, Supplier<Duration> wait, Duration pause) {
        AtomicInteger own = new AtomicInteger();
        Runnable loop = () -> {
            while (!stopped) {
                own.addAndGet(use(lock, wait.get()) ? 1 : 0);
                LockSupport.parkNanos(pause.toNanos());
            }
        };
        callers.add(CompletableFuture.runAsync(loop, task -> new Thread(task, "crowd").start()));
        return own;
    }

    /** Makes one call, and returns whether it got the lock. */
    boolean use(DistributedLock lock, Duration wait) {
        try {
            Optional<Hold> hold = lock.tryAcquireWithin(wait);
            hold.ifPresent(this::work);
            return hold.isPresent();
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("A caller was interrupted.", e);
        }
    }

    private void work(Hold hold) {
        try (hold) {
            inside.add(hold);
            for (Hold other : inside) {
                boolean share = hold.mode() == LockMode.SHARED && other.mode() == LockMode.SHARED;
                if (!other.equals(hold) && !share && other.isValid() && hold.isValid()) {
                    overlaps.incrementAndGet();
                }
            }
            holds.incrementAndGet();
            LockSupport.parkNanos(WORK.toNanos());
            inside.remove(hold);
        }
    }

    int holds() {
        return holds.get();
    }

    void awaitMoreHolds(int count) {
        for (int i = 0, before = holds(); i < count; i++) {
            int last = before + i;
            Await.until(Await.EVENTUALLY, "another caller has had the lock", () -> holds() > last);
        }
    }

    @Override
    public void close() {
        stopped = true;
        callers.forEach(CompletableFuture::join);
        assertThat(overlaps).as("holds that overlapped").hasValue(0);
    }
}
