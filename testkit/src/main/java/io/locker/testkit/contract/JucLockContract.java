package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.LostMonitorException;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;

/** The view for old code behaves as {@link Lock} says, and as {@link java.util.concurrent.locks.ReentrantLock} does. */
@SuppressWarnings("LockNotBeforeTry") // The tests take and release step by step, also more often than is right.
abstract class JucLockContract extends ContractPart {
    private static final long SHORT_MILLIS = 100;

    /** Returns the view under test. */
    Lock viewOf(Client client) {
        return lockOf(client).asJucLock();
    }

    private Lock view(String holder) {
        return viewOf(fixture().client(holder));
    }

    private static boolean attempt(Lock lock) {
        boolean got = lock.tryLock();
        if (got) {
            lock.unlock();
        }
        return got;
    }

    private <T> T elsewhere(java.util.concurrent.Callable<T> work) throws Exception {
        return Await.get(fixture().start(work));
    }

    @Test
    void aLockedLockIsTakenForOtherThreadsAndOtherClients() throws Exception {
        Lock lock = view("a");
        Lock other = view("b");
        lock.lock();

        assertThat(elsewhere(() -> attempt(lock))).isFalse();
        assertThat(attempt(other)).isFalse();
        lock.unlock();

        assertThat(elsewhere(() -> attempt(lock))).isTrue();
        assertThat(attempt(other)).isTrue();
    }

    @Test
    void aThreadMayEnterAgainAndLeavesAsOften() throws Exception {
        Lock lock = view("a");
        lock.lock();
        lock.lock();
        assertThat(lock.tryLock()).isTrue();
        assertThat(lock.tryLock(SHORT_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
        lock.lockInterruptibly();

        for (int i = 0; i < 4; i++) {
            lock.unlock();
            assertThat(elsewhere(() -> attempt(lock))).isFalse();
        }
        lock.unlock();

        assertThat(elsewhere(() -> attempt(lock))).isTrue();
    }

    @Test
    @DetectsKnownFault({"B4", "I3"})
    void enteringAgainKeepsTheToken() throws Exception {
        Client client = fixture().client("a");
        Lock lock = viewOf(client);
        lock.lock();
        FencingToken outer = lockOf(client).inspect().holders().getFirst().token();

        lock.lock();
        FencingToken inner = lockOf(client).inspect().holders().getFirst().token();
        lock.unlock();
        FencingToken after = lockOf(client).inspect().holders().getFirst().token();

        assertThat(inner).isEqualTo(outer);
        assertThat(after).isEqualTo(outer);
        lock.unlock();
    }

    @Test
    void unlockingWhatIsNotLockedIsRefused() {
        Lock lock = view("a");

        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void unlockingOnceTooOftenIsRefused() {
        Lock lock = view("a");
        lock.lock();
        lock.unlock();

        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void anotherThreadCannotUnlock() throws Exception {
        Lock lock = view("a");
        lock.lock();

        IllegalMonitorStateException refusal =
                elsewhere(() -> catchThrowableOfType(IllegalMonitorStateException.class, lock::unlock));

        assertThat(refusal).isNotNull();
        assertThat(elsewhere(() -> attempt(lock))).isFalse();
        lock.unlock();
    }

    @Test
    @DetectsKnownFault({"D3", "U7"})
    void unlockingALostLockSaysWhenAndWhy() throws Exception {
        Client client = fixture().client("a");
        Lock lock = viewOf(client);
        lock.lock();
        lockOf(fixture().client("admin")).breakHolds("stuck since noon");
        Await.until("the loss has arrived", () -> lockOf(client).inspect().isFree());

        assertThatThrownBy(lock::unlock)
                .isInstanceOf(IllegalMonitorStateException.class)
                .hasMessageContaining(fixture().name())
                .hasMessageContaining("BROKEN");

        lock.lock();
        lock.unlock();
    }

    /** One of the four ways into a lock. */
    private interface LockMethod {
        void enter(Lock lock) throws InterruptedException;
    }

    private static final List<LockMethod> ENTRANCES =
            List.of(Lock::lock, Lock::lockInterruptibly, Lock::tryLock, lock -> lock.tryLock(1, TimeUnit.SECONDS));

    /** Whether a thread that is inside is told, when it enters again, that it has lost the lock. */
    private static boolean isToldOfTheLoss(Lock lock) {
        try {
            assertThat(lock.tryLock()).isTrue(); // who is inside is let in or told, never sent away
            lock.unlock();
            return false;
        } catch (LostMonitorException e) {
            return true;
        }
    }

    private static void assertIsShutOut(Lock lock, Loss.Reason... reasons) {
        for (LockMethod entrance : ENTRANCES) {
            assertThatThrownBy(() -> entrance.enter(lock))
                    .isInstanceOfSatisfying(
                            LostMonitorException.class,
                            e -> assertThat(e.loss().reason()).isIn((Object[]) reasons))
                    .hasMessageContainingAll("unlock()", "missingUnlocks=1");
        }
    }

    /** The thread leaves as often as it came in: the attempts in between do not count. */
    private static void assertLeavesOnce(Lock lock) {
        assertThatThrownBy(lock::unlock)
                .isInstanceOf(LostMonitorException.class)
                .hasMessageNotContaining("unlock()");
        assertThatThrownBy(lock::unlock)
                .isInstanceOf(IllegalMonitorStateException.class)
                .isNotInstanceOf(LostMonitorException.class);
    }

    @Test
    @DetectsKnownFault("D7")
    void aThreadCannotReenterABrokenLock() throws Exception {
        Lock lock = view("a");
        Client next = fixture().client("b");
        lock.lock();
        lockOf(next).breakHolds("stuck since noon");
        Hold taken = take(next);

        Await.until("the loss has arrived", () -> isToldOfTheLoss(lock));

        assertIsShutOut(lock, Loss.Reason.BROKEN);
        assertLeavesOnce(lock);
        assertThat(lock.tryLock()).isFalse();
        taken.release();
        assertThat(attempt(lock)).isTrue();
    }

    @Test
    @DetectsKnownFault("D7")
    void aThreadCannotReenterAfterALongPause() throws Exception {
        fixture().requires(Fault.PAUSE);
        Client victim = fixture().client("victim", SHORT_LEASE);
        Lock lock = viewOf(victim);
        lock.lock();
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        victim.faults().pause();
        Hold next = Await.get(turn);

        assertIsShutOut(lock, Loss.Reason.EXPIRED, Loss.Reason.PAUSED);
        victim.faults().resume();

        assertIsShutOut(lock, Loss.Reason.EXPIRED, Loss.Reason.PAUSED);
        assertLeavesOnce(lock);
        assertThat(next.isValid()).isTrue();
        next.release();
        lock.lock();
        lock.unlock();
    }

    @Test
    @DetectsKnownFault("D7")
    void aThreadCannotReenterAfterALongOutage() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client victim = fixture().client("victim", SHORT_LEASE);
        Lock lock = viewOf(victim);
        lock.lock();
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        victim.faults().cutOff();
        Hold next = Await.get(turn);

        assertIsShutOut(lock, Loss.Reason.EXPIRED, Loss.Reason.BACKEND_DOWN, Loss.Reason.PAUSED);

        assertLeavesOnce(lock);
        next.release();
    }

    @Test
    @DetectsKnownFault("D7")
    void aThreadCannotReenterAfterItsClientHasClosed() {
        Client client = fixture().client("a");
        Lock lock = viewOf(client);
        lock.lock();
        client.locker().close();

        assertIsShutOut(lock, Loss.Reason.CLOSED);

        assertLeavesOnce(lock);
    }

    @Test
    void tryLockWithATimeWaitsThatLong() throws Exception {
        Lock lock = view("a");
        lock.lock();

        Duration waited = elsewhere(() -> {
            long begin = System.nanoTime();
            assertThat(lock.tryLock(SHORT_MILLIS, TimeUnit.MILLISECONDS)).isFalse();
            return Await.inTime(begin, Duration.ofMillis(SHORT_MILLIS).plus(GRACE), "a short attempt");
        });

        assertThat(waited).isGreaterThanOrEqualTo(Duration.ofMillis(SHORT_MILLIS));
        lock.unlock();
    }

    @Test
    void tryLockWithATimeSucceedsWhenTheLockIsReleased() throws Exception {
        Lock lock = view("a");
        Lock other = view("b");
        lock.lock();
        CompletableFuture<Boolean> waiter = fixture().start(() -> {
            boolean got = other.tryLock(Await.SOON.toMillis(), TimeUnit.MILLISECONDS);
            other.unlock();
            return got;
        });

        lock.unlock();

        assertThat(Await.get(waiter)).isTrue();
    }

    @Test
    void noTimeAndNegativeTimesDoNotWait() throws Exception {
        Lock lock = view("a");
        lock.lock();

        assertThat(elsewhere(() -> lock.tryLock(0, TimeUnit.SECONDS))).isFalse();
        assertThat(elsewhere(() -> lock.tryLock(-1, TimeUnit.SECONDS))).isFalse();
        lock.unlock();
    }

    @Test
    void lockInterruptiblyEndsOnAnInterrupt() throws Exception {
        Client client = fixture().client("a");
        Lock lock = viewOf(client);
        Lock other = view("b");
        lock.lock();
        CompletableFuture<Boolean> waiter = fixture().start(() -> {
            assertThatThrownBy(other::lockInterruptibly).isInstanceOf(InterruptedException.class);
            return Thread.currentThread().isInterrupted();
        });
        fixture().awaitWaiters(client, 1);

        fixture().interruptLast();

        assertThat(Await.get(waiter)).isFalse();
        fixture().awaitWaiters(client, 0);
        lock.unlock();
    }

    @Test
    void tryLockWithATimeEndsOnAnInterrupt() throws Exception {
        Client client = fixture().client("a");
        Lock lock = viewOf(client);
        Lock other = view("b");
        lock.lock();
        CompletableFuture<Boolean> waiter = fixture().start(() -> {
            assertThatThrownBy(() -> other.tryLock(Await.SOON.toMillis(), TimeUnit.MILLISECONDS))
                    .isInstanceOf(InterruptedException.class);
            return true;
        });
        fixture().awaitWaiters(client, 1);

        fixture().interruptLast();

        assertThat(Await.get(waiter)).isTrue();
        lock.unlock();
    }

    @Test
    void aPendingInterruptEndsTheInterruptibleMethods() throws Exception {
        Lock lock = view("a");

        elsewhere(() -> {
            Thread.currentThread().interrupt();
            assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(InterruptedException.class);
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> lock.tryLock(1, TimeUnit.SECONDS)).isInstanceOf(InterruptedException.class);
            return true;
        });

        assertThat(attempt(lock)).isTrue();
    }

    @Test
    void lockWaitsThroughAnInterruptAndKeepsIt() throws Exception {
        Client client = fixture().client("a");
        Lock lock = viewOf(client);
        Lock other = view("b");
        lock.lock();
        CompletableFuture<Boolean> waiter = fixture().start(() -> {
            other.lock();
            other.unlock();
            return Thread.currentThread().isInterrupted();
        });
        fixture().awaitWaiters(client, 1);

        fixture().interruptLast();
        Await.always(Duration.ofMillis(SHORT_MILLIS), "it waits on", () -> !waiter.isDone());
        lock.unlock();

        assertThat(Await.get(waiter)).isTrue();
    }

    @Test
    void manyThreadsCountWithoutLosingAny() throws Exception {
        fixture().requiresManyWrites();
        List<Lock> views = List.of(view("a"), view("b"));
        int[] counter = {0};
        List<CompletableFuture<Integer>> threads = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            Lock lock = views.get(thread % 2);
            threads.add(fixture().start(() -> {
                for (int i = 0; i < 50; i++) {
                    lock.lock();
                    counter[0]++;
                    lock.unlock();
                }
                return 0;
            }));
        }

        for (CompletableFuture<Integer> thread : threads) {
            Await.get(thread, Duration.ofSeconds(60));
        }

        assertThat(counter[0]).isEqualTo(200);
    }

    @Test
    void twoViewsOfOneLockExcludeEachOther() throws Exception {
        Client client = fixture().client("a");
        Lock one = viewOf(client);
        Lock other = lockOf(client).asJucLock();
        one.lock();

        assertThat(attempt(other)).isFalse();
        one.unlock();

        assertThat(attempt(other)).isTrue();
    }

    @Test
    void conditionsAreRefused() {
        Lock lock = view("a");

        assertThatThrownBy(lock::newCondition).isInstanceOf(UnsupportedOperationException.class);
    }
}
