package io.locker.driver;

import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.internal.failure.Backoff;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * Keeps a client watching the sessions at some locks until it knows which of them are dead. The backend's adapter ends
 * them by its usual rules, so this class cannot shorten a lease.
 */
public final class DeadSessionWait {
    private static final Backoff PAUSES = Backoff.ofMillis(25, 500);

    private final ClientContext client;
    private final PartitionRouter router;

    /** Creates a wait. No I/O. */
    public DeadSessionWait(ClientContext client, PartitionRouter router) {
        this.client = client;
        this.router = router;
    }

    /** Watches all locks during the same time, and returns whether a dead session may have blocked one. */
    public boolean run(List<LockName> names) throws InterruptedException {
        client.requireOpen();
        List<WatchedLock> locks = new ArrayList<>();
        for (LockName name : names) {
            router.of(name).sessionObserver().ifPresent(observer -> locks.add(new WatchedLock(observer, name)));
        }
        for (int round = 1; ; round++) {
            locks.forEach(WatchedLock::check);
            if (locks.stream().allMatch(lock -> lock.undecided.isEmpty())) {
                return locks.stream().anyMatch(lock -> lock.wasBlocked);
            }
            pause(PAUSES.delay(round));
            client.requireOpen();
        }
    }

    private void pause(long nanos) throws InterruptedException {
        CountDownLatch elapsed = new CountDownLatch(1);
        TimeSource.Timer timer = client.time().at(client.time().nanos() + nanos, elapsed::countDown);
        try {
            elapsed.await();
        } finally {
            timer.cancel();
        }
    }

    /** A lock, and the sessions that it had at the first read. */
    private static final class WatchedLock {
        private final SessionObserver observer;
        private final LockInfo first;
        private final Set<String> undecided;
        private boolean wasBlocked;

        WatchedLock(SessionObserver observer, LockName name) {
            this.observer = observer;
            first = observer.read(name);
            undecided = new HashSet<>(LivenessCheck.sessions(first));
        }

        void check() {
            if (undecided.isEmpty()) {
                return;
            }
            Map<String, Liveness> found = observer.observe(first.name(), Set.copyOf(undecided));
            // Dead waiters block nobody while a live client holds the whole lock.
            boolean isInUse = first.holders().stream()
                    .anyMatch(holder -> holder.share().mode() == LockMode.EXCLUSIVE
                            && found.get(holder.session()) == Liveness.ALIVE);
            wasBlocked = !isInUse && (wasBlocked || found.containsValue(Liveness.DEAD));
            undecided.removeIf(session -> isInUse || found.get(session) != Liveness.UNKNOWN);
        }
    }
}
