package io.locker.benchmarks.migrate;

import io.locker.Locker;
import io.locker.api.Hold;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;

/** Code with a registry of Spring Integration, and code that takes both locks. */
record FromSpring(LockRegistry<?> registry, Locker locker) {

    void before(Runnable work) {
        Lock lock = registry.obtain("orders:42");
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    boolean beforeWithin(Runnable work) throws InterruptedException {
        Lock lock = registry.obtain("orders:42");
        if (!lock.tryLock(2, TimeUnit.SECONDS)) {
            return false;
        }
        try {
            work.run();
            return true;
        } finally {
            lock.unlock();
        }
    }

    LockRegistryLeaderInitiator election(Candidate candidate) {
        Map<Object, Lock> views = new ConcurrentHashMap<>(); // a view for each name, made once and kept
        LockRegistry<Lock> locks = role -> views.computeIfAbsent(
                role, name -> locker.lock("leader/" + name).asJucLock());
        return new LockRegistryLeaderInitiator(locks, candidate);
    }

    void both(Consumer<Hold> work) throws InterruptedException {
        Lock old = registry.obtain("orders:42");
        old.lock(); // keeps out those who know only this one
        try (Hold hold = locker.lock("orders/42").acquire()) { // and those who know only that one
            work.accept(hold);
            hold.check(); // throws if the lock was lost meanwhile
        } finally {
            old.unlock();
        }
    }
}
