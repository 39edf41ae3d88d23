package io.locker.benchmarks.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.integration.leader.AbstractCandidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DefaultLockRegistry;

/** Spring Integration's leader election over Locker: whoever has lost the lock leads no longer. */
@Tag("ci")
class LeaderElectionTest {
    private static final AtomicInteger PLACES = new AtomicInteger();
    private static final long HEARTBEAT_MILLIS = 20;

    private final String place = "memory:leaders-" + PLACES.incrementAndGet();
    private final List<Locker> clients = new ArrayList<>();
    private final List<LockRegistryLeaderInitiator> elections = new ArrayList<>();
    private final AtomicInteger granted = new AtomicInteger();
    private final AtomicInteger revoked = new AtomicInteger();

    private class Counting extends AbstractCandidate {
        Counting(int number) {
            super("candidate-" + number, "boss");
        }

        @Override
        public void onGranted(Context context) {
            granted.incrementAndGet();
        }

        @Override
        public void onRevoked(Context context) {
            revoked.incrementAndGet();
        }
    }

    private Locker client(String holder) {
        Locker client = Locker.open(
                place, LockerOptions.defaults().withLease(Duration.ofMinutes(1)).withHolder(holder));
        clients.add(client);
        return client;
    }

    @BeforeEach
    void elect() {
        for (int i = 0; i < 2; i++) {
            LockRegistryLeaderInitiator election =
                    new FromSpring(new DefaultLockRegistry(), client("candidate")).election(new Counting(i));
            election.setHeartBeatMillis(HEARTBEAT_MILLIS);
            election.setBusyWaitMillis(HEARTBEAT_MILLIS);
            elections.add(election);
            election.start();
        }
    }

    @AfterEach
    void end() {
        elections.forEach(LockRegistryLeaderInitiator::destroy);
        clients.forEach(Locker::close);
    }

    private long leaders() {
        return elections.stream()
                .filter(election -> election.getContext().isLeader())
                .count();
    }

    private static boolean isNext(String holder, List<LockInfo.Waiter> waiters) {
        return !waiters.isEmpty() && waiters.get(0).holder().equals(holder);
    }

    @Test
    @DetectsKnownFault("D7")
    void aLeaderThatLostTheLockStopsLeading() throws Exception {
        Await.until("one leads", () -> leaders() == 1);
        DistributedLock lock = client("usurper").lock("leader/boss");
        CompletableFuture<Hold> turn = lock.acquireAsync();
        Await.until(
                "the usurper is next", () -> isNext("usurper", lock.inspect().waiters()));

        lock.breakHolds("the test says so");
        try (Hold hold = Await.get(turn)) {
            Await.until("nobody leads while somebody else has the lock", () -> leaders() == 0);
            assertThat(hold.isValid()).isTrue();
        }

        Await.until("one leads again", () -> leaders() == 1);
        Await.always(Duration.ofMillis(10 * HEARTBEAT_MILLIS), "there is one leader", () -> leaders() == 1);
        Await.until("each change is told", () -> granted.get() - revoked.get() == 1);
    }
}
