package io.locker.springintegration;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.BridgeLock;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LostMonitorException;
import io.locker.api.Ticket;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

@SuppressWarnings("LockNotBeforeTry") // each test has locks of its own
class LockerLockRegistryTest {
    @AutoClose
    private final TestLocker locks = new TestLocker();

    private final LockerLockRegistry registry = lockRegistry(locks.locker());

    // region registry
    @Bean
    LockerLockRegistry lockRegistry(Locker locker) {
        return new LockerLockRegistry(locker, "orders/");
    }
    // endregion

    @Test
    void allLocksOfAKeyAreOneReentrantLock() throws Exception {
        registry.obtain(42).lock();
        registry.expireUnusedOlderThan(0);
        assertThat(registry.obtain("42").tryLock()).isTrue();
        registry.obtain(42).unlock();
        assertThat(locks.isLocked("orders/42")).isTrue();
        registry.obtain(42).unlock();
        assertThat(locks.isLocked("orders/42")).isFalse();
        assertThatThrownBy(registry.obtain(42)::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void theLocksOfOneRegistryAndKeyAreEqual() {
        LockerLockRegistry6 older = new LockerLockRegistry6(locks.locker(), "orders/");
        for (LockRegistry<?> each : List.<LockRegistry<?>>of(registry, older::obtain)) {
            Lock held = each.obtain(42);
            int hash = held.hashCode();
            held.lock();
            assertThat(each.obtain("42")).isEqualTo(held).hasSameHashCodeAs(held);
            assertThat(held.hashCode()).isEqualTo(hash);
            assertThat(each.obtain(43)).isNotEqualTo(held);
            assertThat(lockRegistry(locks.locker()).obtain(42)).isNotEqualTo(held);
            held.unlock();
        }
    }

    @Test
    void otherThreadsAndRegistriesStayOutWhateverTheKey() throws Exception {
        String key = "long\n".repeat(500);
        Lock lock = registry.obtain(key);
        lock.lockInterruptibly();
        assertThat(CompletableFuture.supplyAsync(lock::tryLock).join()).isFalse();
        assertThatThrownBy(CompletableFuture.runAsync(lock::unlock)::join)
                .hasCauseInstanceOf(IllegalMonitorStateException.class);
        LockerLockRegistry6 other = new LockerLockRegistry6(locks.locker(), "orders/");
        assertThat(other.obtain(key).tryLock(1, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(other.obtain(key + "x").tryLock()).isTrue();
    }

    @Test
    void aTimeToLiveEndsOneHoldAndTheThreadIsTold() throws Exception {
        assertThat(registry.obtain(1).tryLock(Duration.ZERO, ofHours(1))).isTrue();
        registry.obtain(2).lock(ofHours(1));
        registry.obtain(2).unlock();
        registry.obtain(2).lock();
        locks.advance(ofHours(2));
        assertThatThrownBy(registry.obtain(1)::tryLock).isInstanceOf(LostMonitorException.class);
        assertThatThrownBy(registry.obtain(1)::unlock).isInstanceOf(LostMonitorException.class);
        registry.obtain(2).unlock();
        assertThat(registry.obtain(1).tryLock(1, TimeUnit.HOURS)).isTrue();
    }

    @Test
    void aLeaderThatLostItsLockStepsDownAndStandsAgain() throws Exception {
        DefaultCandidate candidate = new DefaultCandidate("me", "leader");
        LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(registry, candidate);
        initiator.setHeartBeatMillis(20);
        initiator.start();
        try {
            Await.until("it leads", initiator.getContext()::isLeader);
            try (Ticket rival = locks.locker().lock("orders/leader").takeTicket()) {
                locks.breakLock("orders/leader");
                Hold hold = Await.get(rival.onTurn());
                Await.until("it steps down", () -> !initiator.getContext().isLeader());
                hold.close();
            }
            Await.until("it leads again", initiator.getContext()::isLeader);
        } finally {
            initiator.destroy();
        }
        Await.until("the lock is free", () -> !locks.isLocked("orders/leader"));
    }

    @Test
    void aBridgeHoldsTheLocksOfBothRegistries() throws Exception {
        DefaultLockRegistry oldRegistry = new DefaultLockRegistry();
        // region registry-bridge
        LockRegistry<Lock> both = key -> new BridgeLock(oldRegistry.obtain(key), registry.obtain(key));
        // endregion
        both.executeLocked(42, () -> {
            assertThat(locks.isLocked("orders/42")).isTrue();
            assertThat(((ReentrantLock) oldRegistry.obtain(42)).isLocked()).isTrue();
        });
    }
}
