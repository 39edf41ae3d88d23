package io.locker.driver;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Polls many locks in few requests, on one thread at a time, so that polls never delay wake-ups and releases.
 *
 * <p>A batch is only a filter. If a record has changed, a blocking session is dead or the batch fails, the lock's
 * driver polls by itself. No grant or takeover therefore depends on a batched read, which replicas need not have
 * confirmed.
 *
 * <p>A client that holds or awaits more than eight locks polls each at least 200 ms later than it otherwise would, and
 * polls at most 7,500 locks a second.
 */
final class BatchPoller {
    private static final int BATCH_SIZE = 250;

    /** With the pause, this limits a client to 30 reads and 7,500 locks per second. */
    private static final int ROUND_SIZE = 6 * BATCH_SIZE;

    private static final long PAUSE = 200_000_000L;

    private final ClientContext client;
    private final StoreBackend store;
    private final Queue<Poll> blocked = new ConcurrentLinkedQueue<>();
    private final Queue<Poll> others = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** A lock to read, and the sessions that block this client's claims on it. */
    record Poll(LockName name, Set<String> blockers, StoreLockDriver driver) {}

    BatchPoller(ClientContext client, StoreBackend store) {
        this.client = client;
        this.store = store;
    }

    void submit(Poll poll) {
        (poll.blockers.isEmpty() ? others : blocked).add(poll);
        schedule();
    }

    private void schedule() {
        if (!client.isClosed() && scheduled.compareAndSet(false, true)) {
            client.requestAfter(PAUSE, this::runRound);
        }
    }

    private void runRound() {
        List<Poll> round = new ArrayList<>();
        drain(blocked, round, ROUND_SIZE - BATCH_SIZE);
        drain(others, round, ROUND_SIZE);
        int done = 0;
        try {
            Set<String> dead = findDead(round);
            for (; done < round.size(); done += BATCH_SIZE) {
                read(batch(round, done), dead);
            }
        } catch (RuntimeException | Error e) {
            if (!(e instanceof LockException)) {
                client.bugs().unavailable("ReadAll", e);
            }
            // Each driver polls by itself, and so encounters the failure if it affects its lock.
            round.subList(done, round.size()).forEach(poll -> poll.driver.onBatchPoll(null, 0));
        } finally {
            scheduled.set(false);
            if (!blocked.isEmpty() || !others.isEmpty()) {
                schedule();
            }
        }
    }

    private Set<String> findDead(List<Poll> round) {
        List<String> blockers = round.stream()
                .flatMap(poll -> poll.blockers.stream())
                .distinct()
                .toList();
        Set<String> dead = new HashSet<>();
        for (int from = 0; from < blockers.size(); from += BATCH_SIZE) {
            dead.addAll(store.sessions().bury(Set.copyOf(batch(blockers, from))));
        }
        return dead;
    }

    private void read(List<Poll> polls, Set<String> dead) {
        long sentAt = client.time().nanos();
        List<LockRecord> records = store.readAll(polls.stream().map(Poll::name).toList());
        for (int i = 0; i < polls.size(); i++) {
            Poll poll = polls.get(i);
            poll.driver.onBatchPoll(Collections.disjoint(dead, poll.blockers) ? records.get(i) : null, sentAt);
        }
    }

    private static void drain(Queue<Poll> from, List<Poll> to, int maxSize) {
        while (to.size() < maxSize && !from.isEmpty()) {
            to.add(from.remove());
        }
    }

    private static <T> List<T> batch(List<T> all, int from) {
        return all.subList(from, Math.min(all.size(), from + BATCH_SIZE));
    }
}
