package io.locker.test;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Candidate;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Leader;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.testkit.Await;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LockerExtension.class)
class TestLockerTest {
    private final TestLocker locks;
    private final DistributedLock lock;

    TestLockerTest(TestLocker locks, Locker locker) {
        this.locks = locks;
        lock = locker.lock("a");
    }

    // region test-loss
    @Test
    @ExtendWith(LockerExtension.class)
    void workStopsWhenItsLockIsBroken(TestLocker locks) throws Exception {
        try (Hold hold = locks.locker().lock("orders/42").acquire()) {
            locks.breakLock("orders/42");
            assertThatThrownBy(hold::check).isInstanceOf(LockLostException.class);
        }
    }
    // endregion

    @Test
    void aLockHeldElsewhereIsBusyUntilTheReset() {
        locks.holdElsewhere("a");
        assertThatThrownBy(() -> lock.acquire(AcquireOptions.within(ofMillis(5))))
                .hasMessageContaining("another process");
        assertThatThrownBy(() -> locks.holdElsewhere("a")).hasMessageContaining("not free");
        locks.reset();
        Await.until("the lock is free", () -> lock.tryAcquire().isPresent());
    }

    @Test
    void expiredHoldsAreLostAndTheClientKeepsWorking() throws Exception {
        Hold other = locks.holdElsewhere("b");
        for (int round = 0; round < 2; round++) {
            Hold hold = lock.acquire();
            locks.expireHolds();
            assertThat(hold.isValid()).isFalse();
            assertThat(locks.isLocked("a")).isFalse();
            assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.PAUSED);
        }
        assertThat(other.isValid()).isTrue();
    }

    @Test
    void advancingTheClockEndsAMinimumHoldTime() throws Exception {
        lock.acquire(AcquireOptions.defaults().holdAtLeast(ofHours(2))).close();
        locks.advance(ofHours(1));
        assertThat(locks.isLocked("a")).isTrue();
        locks.advance(ofHours(2));
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void requestsAreRefusedUntilTheReset() {
        locks.refuseRequests();
        assertThatThrownBy(lock::tryAcquire).isInstanceOf(BackendUnavailableException.class);
        locks.reset();
        assertThat(lock.tryAcquire()).isPresent();
    }

    @Test
    void requestsAreDelayedUntilTheReset() throws Exception {
        locks.delayRequests(ofHours(1));
        CompletableFuture<Hold> claim = lock.acquireAsync();
        Await.always(ofMillis(100), "the claim waits", () -> !claim.isDone());
        locks.reset();
        Await.get(claim).close();
    }

    @Test
    void theLeadCanBeTakenAndGivenBack() {
        Candidate candidate = locks.locker().election("outbox").join("one");
        locks.giveLead("outbox");
        Leadership first = candidate.leadership().orElseThrow();

        locks.takeLead("outbox");

        assertThat(first.end().map(LeadershipEnd::reason)).contains(LeadershipEnd.Reason.LOST);
        assertThat(locks.locker().election("outbox").leader().map(Leader::name)).contains("another process");
        locks.giveLead("outbox");
        assertThat(candidate.leadership().orElseThrow().token()).isGreaterThan(first.token());
    }

    @Test
    void theLeadIsTakenFromSeveralCandidatesUntilTheReset() {
        Candidate one = locks.locker().election("outbox").join("one");
        Candidate two = locks.locker().election("outbox").join("two");
        Await.until(
                "one waits", () -> !locks.locker().election("outbox").waiting().isEmpty());

        locks.takeLead("outbox");

        assertThat(one.leadership().or(two::leadership)).isEmpty();
        locks.reset();
        Await.until(
                "one leads again", () -> one.leadership().or(two::leadership).isPresent());
    }

    @Test
    void theLeadCannotBeGivenToCodeThatHasNotJoined() {
        locks.takeLead("outbox");

        assertThatThrownBy(() -> locks.giveLead("outbox")).hasMessageContaining("has not joined");
    }
}
