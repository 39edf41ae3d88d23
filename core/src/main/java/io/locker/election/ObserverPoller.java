package io.locker.election;

import io.locker.api.LockInfo;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Polls the locks of all observers of one client, with one timer and in batches.
 *
 * <p>Observers poll because backends have no subscription for clients without a claim.
 */
final class ObserverPoller {
    private final ElectionLocks locks;
    private final LockElection.Settings settings;
    private final Executor executor;
    private final int batchSize;
    private final BlockingQueue<ElectionObserver> idle = new LinkedBlockingQueue<>();
    private final AtomicBoolean timerSet = new AtomicBoolean();
    private final Throttle warnings = new Throttle();

    ObserverPoller(ElectionLocks locks, LockElection.Settings settings, Executor executor, int batchSize) {
        this.locks = locks;
        this.settings = settings;
        this.executor = executor;
        this.batchSize = batchSize;
    }

    void pollNow(List<ElectionObserver> batch) {
        executor.execute(() -> poll(batch));
    }

    /** Polls once more within one interval. */
    void pollLater(ElectionObserver observer) {
        idle.add(observer);
        if (timerSet.compareAndSet(false, true)) {
            TimeSource time = settings.time();
            time.at(time.nanos() + settings.lookAgain().toNanos(), this::pollIdle);
        }
    }

    private void pollIdle() {
        timerSet.set(false);
        List<ElectionObserver> due = new ArrayList<>();
        idle.drainTo(due);
        due.removeIf(ElectionObserver::isClosed);
        for (int from = 0; from < due.size(); from += batchSize) {
            pollNow(due.subList(from, Math.min(due.size(), from + batchSize)));
        }
    }

    private void poll(List<ElectionObserver> batch) {
        long sentAt = settings.time().nanos();
        List<LockInfo> states;
        try {
            states = locks.inspectAll(batch.stream().map(ElectionObserver::name).toList());
        } catch (RuntimeException failure) {
            retry(batch, failure);
            return;
        }
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).update(LockElection.leaderOf(states.get(i)), sentAt);
        }
    }

    /** Splits a failed batch, so that one unreadable lock does not hide the others. */
    private void retry(List<ElectionObserver> batch, RuntimeException failure) {
        if (locks.isClosed()) {
            return;
        }
        if (batch.size() > 1) {
            pollNow(batch.subList(0, batch.size() / 2));
            pollNow(batch.subList(batch.size() / 2, batch.size()));
            return;
        }
        if (RetryPolicy.isRefusal(failure)) {
            TimeSource time = settings.time();
            time.at(time.nanos() + RetryPolicy.PAUSE_AFTER_REFUSAL.toNanos(), () -> pollLater(batch.getFirst()));
        } else {
            pollLater(batch.getFirst());
        }
        if (warnings.tryAcquire(settings.time().nanos())) {
            ElectionFailureLogger.warn(
                    "An observer failed to read the state of the election, and will retry. election="
                            + batch.getFirst().name(),
                    failure);
        }
    }
}
