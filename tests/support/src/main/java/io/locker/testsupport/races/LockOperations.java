package io.locker.testsupport.races;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.api.Ticket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The operations in which the program manages its holds itself. */
final class LockOperations {
    private static final Duration MIN_HOLD = Duration.ofMillis(100);

    /** More acquires than a client needs before it keeps a lock. */
    private static final int STREAK = 34;

    private final Race race;
    private final RaceChecker checker;
    private final DistributedLock lock;
    private final DistributedLock rivalLock;

    LockOperations(Race race) {
        this.race = race;
        checker = race.checker;
        lock = race.subject.lock(Race.NAME);
        rivalLock = race.rival.lock(Race.NAME);
    }

    void acquire() throws InterruptedException {
        rivalReleasesOrAcquires(rivalLock);
        if (race.ending != Ending.CANCEL && race.ending != Ending.INTERRUPT && race.choose()) {
            race.subjectDoes(() -> lock.tryAcquire().ifPresent(race::use));
        } else {
            subjectAcquires();
        }
    }

    void handOver() throws InterruptedException {
        race.subjectDoes(checker.granted(lock.acquire())::close);
        CompletableFuture<Hold> next = cancellable(lock.acquireAsync(race.options()));
        race.subjectDoes(() -> race.use(next.join()));
        subjectAcquires();
        rivalAcquires(rivalLock);
    }

    void release() throws InterruptedException {
        Duration least = race.ending != Ending.BREAK && race.choose() ? MIN_HOLD : Duration.ZERO;
        long freeAt = race.clock.nanos() + least.toNanos();
        Hold hold = checker.granted(lock.acquire(AcquireOptions.defaults().holdAtLeast(least)));
        boolean blocks = race.choose();
        race.onCancel(hold::close);
        race.subjectDoes(() -> {
            Release first =
                    blocks ? hold.release() : cancellable(hold.releaseAsync()).get();
            checker.require(hold.release() == first, "A second release has another result.");
        });
        race.rivalDoes(() -> {
            Hold next = checker.granted(rivalLock.acquire());
            checker.require(race.clock.nanos() >= freeAt, "The lock was free before its minimum hold time.");
            next.close();
        });
    }

    void upgrade() throws InterruptedException {
        Hold hold = checker.granted(lock.update().acquire());
        if (race.choose()) {
            race.rivalDoes(checker.granted(rivalLock.shared().acquire())::close);
        }
        race.onCancel(hold::close);
        race.subjectDoes(() -> {
            try (hold) {
                race.use(hold.upgrade(race.options()));
            }
        });
        rivalAcquires(rivalLock);
    }

    void downgrade() throws InterruptedException {
        Hold hold = checker.granted(lock.acquire());
        race.onCancel(hold::close);
        race.subjectDoes(() -> {
            checker.beginDowngrade(hold);
            try {
                race.use(hold.downgrade(LockMode.SHARED));
            } finally {
                race.use(hold); // if it is still valid after a failure, it must still be exclusive
            }
        });
        rivalAcquires(race.choose() ? rivalLock : rivalLock.shared());
    }

    void ticket() throws InterruptedException {
        rivalReleasesOrAcquires(rivalLock);
        Ticket early = race.choose() ? lock.takeTicket(race.options()) : null;
        race.subjectDoes(() -> {
            try (Ticket ticket = early != null ? early : lock.takeTicket(race.options())) {
                race.onCancel(ticket::cancel);
                race.use(ticket.await());
            }
        });
    }

    void severalLocks() throws InterruptedException {
        race.involves(Race.NAME, "y");
        rivalReleasesOrAcquires(race.rival.lock("y"));
        race.subjectDoes(() -> {
            try (MultiHold both = race.subject.all(Race.NAME, "y").acquire(race.options())) {
                race.onCancel(both::close);
                both.holds().forEach(race::use);
            }
        });
    }

    /** A client keeps only locks with a short lease, which the jump of {@link Ending#TIMEOUT} therefore ends too. */
    void keptLock() throws InterruptedException {
        AcquireOptions options = race.options().lease(Duration.ofSeconds(30));
        for (int i = 0; i < STREAK; i++) {
            lock.acquire(options).close();
        }
        checker.require(lock.inspect().holders().stream().anyMatch(LockInfo.Holder::isKept), "The lock is not kept.");
        race.subjectDoes(() -> race.use(lock.acquire(options)));
        race.subjectDoes(() -> race.use(lock.acquire(options)));
        if (race.choose()) {
            rivalAcquires(rivalLock);
        } else {
            race.rivalDoes(() -> rivalLock.tryAcquire().map(checker::granted).ifPresent(Hold::close));
        }
    }

    private void subjectAcquires() {
        if (race.ending == Ending.CANCEL || (race.ending != Ending.INTERRUPT && race.choose())) {
            race.subjectDoes(() ->
                    race.use(cancellable(lock.acquireAsync(race.options())).join()));
        } else {
            race.subjectDoes(() -> race.use(lock.acquire(race.options())));
        }
    }

    private void rivalAcquires(DistributedLock wanted) {
        race.rivalDoes(() -> checker.granted(wanted.acquire()).close());
    }

    private void rivalReleasesOrAcquires(DistributedLock wanted) throws InterruptedException {
        if (race.choose()) {
            race.rivalDoes(checker.granted(wanted.acquire())::close);
        } else {
            rivalAcquires(wanted);
        }
    }

    private <T> CompletableFuture<T> cancellable(CompletableFuture<T> future) {
        race.onCancel(() -> future.cancel(false));
        return future;
    }
}
