package io.locker.internal.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.internal.holding.RunningCalls;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a body and its caller notice when the lock is lost. */
class InterruptOnLossTest {
    private final String address = "memory:" + UUID.randomUUID();

    @AutoClose
    private final Locker locker = Locker.open(address);

    @AutoClose
    private final Locker operator = Locker.open(address);

    private void lose(Hold hold) {
        CompletableFuture<?> told = hold.lost();
        operator.lock(hold.name().value()).breakHolds("a test");
        told.join();
    }

    private static void waitForInterrupt() throws InterruptedException {
        Thread.sleep(60_000);
    }

    private void run(String way, LockedAction<InterruptedException> body) throws InterruptedException {
        Instant tick = Instant.now();
        switch (way) {
            case "run" -> locker.lock("a").run(body);
            case "runNow" -> locker.job("a").runNow(body);
            case "runOncePer" -> locker.job("a").runOncePer(Duration.ofHours(1), body);
            case "runOnceFor" -> locker.job("a").runOnceFor(tick, body);
            default -> locker.job("a").runOnceFor(tick, tick.plusSeconds(3600), body);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "runNow", "runOncePer", "runOnceFor", "runOnceFor with the next tick"})
    void aLossInterruptsTheBodyButNotItsCaller(String way) {
        assertThatThrownBy(() -> run(way, hold -> {
                    lose(hold);
                    waitForInterrupt();
                }))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
        assertThat(locker.job("a").inspect().runs()).allMatch(run -> run.state() == JobState.FAILED);
    }

    @Test
    void anInterruptThatTheBodyIgnoresIsCleared() {
        assertThatThrownBy(() -> locker.lock("a").supply(hold -> {
                    lose(hold);
                    while (!Thread.currentThread().isInterrupted()) {
                        Thread.onSpinWait();
                    }
                    return "done";
                }))
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.result()).isEqualTo("done"));
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void anInterruptFromElsewhereStaysPending() {
        assertThatThrownBy(() -> locker.lock("a").run(hold -> {
                    Thread.currentThread().interrupt();
                    // Unlike this loop, join() clears the interrupt status while it waits.
                    CompletableFuture<?> told = CompletableFuture.runAsync(() -> lose(hold));
                    while (!told.isDone()) {
                        Thread.onSpinWait();
                    }
                }))
                .isInstanceOf(LockLostException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anInnerBodyDoesNotUseUpTheInterruptOfAnOuterOne() {
        assertThatThrownBy(() -> locker.lock("outer").run(outer -> {
                    assertThatThrownBy(() -> locker.lock("inner").run(inner -> {
                                lose(outer);
                                lose(inner);
                                waitForInterrupt();
                            }))
                            .isInstanceOf(LockLostException.class);
                    waitForInterrupt();
                }))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "runNow", "runOncePer", "runOnceFor"})
    void anOuterBodyKeepsTheInterruptThatALostInnerOneThrows(String way) throws Exception {
        assertOuterBodyStaysInterrupted(way, _ -> waitForInterrupt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "runNow", "runOncePer", "runOnceFor"})
    void anOuterBodyKeepsTheInterruptAtWhichALostInnerOneReturns(String way) throws Exception {
        assertOuterBodyStaysInterrupted(way, _ -> handleInterrupt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "runNow", "runOncePer", "runOnceFor"})
    void anOuterBodyKeepsTheInterruptAtWhichALostInnerOneChecks(String way) throws Exception {
        assertOuterBodyStaysInterrupted(way, inner -> {
            handleInterrupt();
            Await.until("the client knows of the loss", () -> !inner.isValid());
            inner.check();
        });
    }

    private static void handleInterrupt() {
        assertThatThrownBy(InterruptOnLossTest::waitForInterrupt).isInstanceOf(InterruptedException.class);
    }

    /** Breaks two nested locks, and runs the rest of the inner body, whose hold's callbacks come too late. */
    private void assertOuterBodyStaysInterrupted(String way, LockedAction<InterruptedException> rest)
            throws InterruptedException {
        CompletableFuture<Void> callbacksResume = blockCallbacks();
        try (Locker other = Locker.open(address)) {
            assertThatThrownBy(() -> other.lock("outer").run(outer -> {
                        assertThatThrownBy(() -> run(way, inner -> {
                                    operator.lock("a").breakHolds("a test");
                                    lose(outer);
                                    rest.run(inner);
                                }))
                                .isInstanceOf(LockLostException.class);
                        // The interrupt has a thread of its own, which may run after the callbacks of the loss.
                        Await.until("the outer body is interrupted", Thread.currentThread()::isInterrupted);
                    }))
                    .isInstanceOf(LockLostException.class)
                    .hasNoCause();
        } finally {
            callbacksResume.complete(null);
        }
        assertThat(Thread.interrupted()).isFalse();
    }

    /** Keeps the callback thread of {@link #locker} busy until the returned future completes. */
    private CompletableFuture<Void> blockCallbacks() throws InterruptedException {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        Hold hold = locker.lock("blocker").acquire();
        CompletableFuture<?> _ = hold.lost().thenRun(() -> {
            blocked.complete(null);
            resume.join();
        });
        operator.lock("blocker").breakHolds("a test");
        blocked.join();
        return resume;
    }

    @Test
    void aBodyThatHasHandledItsInterruptCanCleanUpUnderAnotherLock() {
        assertThatThrownBy(() -> locker.lock("outer").run(outer -> {
                    lose(outer);
                    handleInterrupt();
                    locker.lock("inner").run(Hold::check);
                    locker.lock("inner").run(Hold::close);
                    assertThat(Thread.interrupted()).isFalse();
                }))
                .isInstanceOf(LockLostException.class)
                .hasNoCause();
    }

    @Test
    void theLossOfAnInnerLockDoesNotInterruptTheOuterBody() throws Exception {
        locker.lock("outer").run(outer -> {
            assertThatThrownBy(() -> locker.lock("inner").run(inner -> {
                        lose(inner);
                        waitForInterrupt();
                    }))
                    .isInstanceOf(LockLostException.class);
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @Test
    void aThirdLossDoesNotInterruptTheCleanUpOfALostBody() {
        assertThatThrownBy(() -> locker.lock("outer").run(outer -> {
                    lose(outer);
                    handleInterrupt();
                    assertThatThrownBy(() -> locker.lock("inner").run(inner -> {
                                lose(inner);
                                waitForInterrupt();
                            }))
                            .isInstanceOf(LockLostException.class);
                    assertThat(Thread.interrupted()).isFalse();
                }))
                .isInstanceOf(LockLostException.class);
    }

    @Test
    void anInterruptThatAHealthyInnerBodyThrowsIsNotRepeated() {
        assertThatThrownBy(() -> locker.lock("outer").run(outer -> {
                    assertThatThrownBy(() -> locker.lock("inner").run(_ -> {
                                lose(outer);
                                waitForInterrupt();
                            }))
                            .isInstanceOf(InterruptedException.class);
                    assertThat(Thread.interrupted()).isFalse();
                }))
                .isInstanceOf(LockLostException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "job", "all", "semaphore"})
    void withoutTheInterruptABodyRunsOnAndItsCallIsStillLost(String way) {
        AcquireOptions options =
                AcquireOptions.defaults().interruptOnLoss(false).purpose("a test");
        LockedAction<InterruptedException> body = hold -> {
            lose(hold);
            Thread.sleep(100);
        };
        assertThatThrownBy(() -> {
                    switch (way) {
                        case "run" -> locker.lock("a").run(options, body);
                        case "job" -> locker.job("a").withOptions(options).runNow(body);
                        case "all" ->
                            locker.all("a", "b")
                                    .run(options, all -> body.run(all.holds().getLast()));
                        default -> locker.semaphore("a", 2).run(1, options, body);
                    }
                })
                .isInstanceOf(LockLostException.class)
                .hasNoCause();
    }

    @Test
    void aBodyMayReleaseItsOwnHold() throws Exception {
        String result = locker.lock("a").supply(hold -> {
            hold.close();
            lose(locker.lock("a").acquire());
            Thread.sleep(20);
            return "done";
        });

        assertThat(result).isEqualTo("done");
    }

    @Test
    void aBodyMayExtendItsOwnHold() throws Exception {
        AcquireOptions options = AcquireOptions.defaults().maxHold(Duration.ofMinutes(10));

        assertThatThrownBy(() -> locker.lock("a").run(options, hold -> {
                    hold.extend(Duration.ofMillis(200), Duration.ZERO);
                    waitForInterrupt();
                }))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void aBodyMayUpgradeItsOwnHold() throws Exception {
        LockMode mode = locker.lock("a").update().supply(hold -> {
            try (Hold exclusive = hold.upgrade()) {
                return exclusive.mode();
            }
        });

        assertThat(mode).isEqualTo(LockMode.EXCLUSIVE);
        assertThat(operator.lock("a").inspect().holders()).isEmpty();
    }

    @Test
    void theLossOfAnUpgradedHoldStopsTheBody() {
        assertThatThrownBy(() -> locker.lock("a").update().run(hold -> {
                    lose(hold.upgrade());
                    waitForInterrupt();
                }))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void aPoolsNextTaskIsNotInterruptedByALateLoss() throws Exception {
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 50; round++) {
                Future<?> _ = pool.submit(
                        () -> locker.lock("a").supply(_ -> operator.lock("a").breakHolds("a test")));
                Future<Boolean> next = pool.submit(() -> {
                    Thread.sleep(1);
                    return Thread.interrupted();
                });

                assertThat(Await.get(next)).isFalse();
            }
        }
    }

    @Test
    void aMultiLockAndASemaphoreReturnTheResultAndRelease() throws Exception {
        assertThat(locker.all("a", "b")
                        .<Integer, RuntimeException>supply(all -> all.holds().size()))
                .isEqualTo(2);
        assertThat(locker.semaphore("s", 2)
                        .<Boolean, RuntimeException>supply(
                                2, _ -> operator.semaphore("s", 2).tryAcquire(1).isEmpty()))
                .isTrue();

        assertThat(operator.all("a", "b", "s").tryAcquire()).isPresent();
    }

    @Test
    void aHoldForgetsWorkThatHasEnded() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            WeakReference<LossWatch> watch = new WeakReference<>(LossWatch.start(List.of(hold), _ -> {}));
            Objects.requireNonNull(watch.get()).close();

            Await.until("the watch is collected", () -> {
                System.gc();
                return watch.get() == null;
            });
        }
    }

    @Test
    void aHoldForgetsAWatchThatHasEnded() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            WeakReference<CompletableFuture<?>> watch = endedWatchOf(hold);

            Await.until("the watch is collected", () -> {
                System.gc();
                return watch.get() == null;
            });
        }
    }

    @Test
    void aHoldOfAKeptLockForgetsAWatchThatHasEnded() throws Exception {
        try (Locker keeper = Locker.open(address, LockerOptions.defaults().withKeptLocks(true));
                Hold hold = borrowKeptGrant(keeper.lock("a"))) {
            WeakReference<CompletableFuture<?>> watch = endedWatchOf(hold);

            Await.until("the watch is collected", () -> {
                System.gc();
                return watch.get() == null;
            });
        }
    }

    @Test
    void aLossInterruptsTheBodyOfAKeptLock() throws Exception {
        try (Locker keeper = Locker.open(address, LockerOptions.defaults().withKeptLocks(true));
                Hold hold = borrowKeptGrant(keeper.lock("a"))) {
            assertThatThrownBy(() -> WorkRunner.run(List.of(hold), true, () -> {
                        operator.lock("a").breakHolds("a test");
                        waitForInterrupt();
                        return true;
                    }))
                    .isInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void aCallThatStopsTheApplicationIsNotInterrupted() {
        RunningCalls calls = new RunningCalls(TimeSource.system());

        assertThatThrownBy(() -> locker.lock("a").run(hold -> {
                    RunningCalls.Call call = calls.begin("a");
                    calls.closeAfterLastCall(locker::close);
                    Await.loss(hold);
                    Thread.sleep(100); // the destroy method of another bean
                    call.close();
                }))
                .isInstanceOf(LockLostException.class)
                .hasNoCause();
    }

    @Test
    void aBodyThatHasStoppedAnotherApplicationIsStillInterrupted() {
        RunningCalls calls = new RunningCalls(TimeSource.system());

        assertThatThrownBy(() -> locker.lock("a").run(hold -> {
                    calls.stop(Duration.ZERO);
                    calls.closeAfterLastCall(Locker.open(address)::close);
                    lose(hold);
                    waitForInterrupt();
                }))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
    }

    private static Hold borrowKeptGrant(DistributedLock lock) throws InterruptedException {
        Hold hold = lock.acquire();
        for (int tries = 0; !hold.getClass().getSimpleName().equals("KeptHold"); tries++) {
            assertThat(tries).as("acquires before the lock is kept").isLessThan(100_000);
            hold.close();
            hold = lock.acquire();
        }
        return hold;
    }

    private static WeakReference<CompletableFuture<?>> endedWatchOf(Hold hold) {
        CompletableFuture<?> watch = hold.lost();
        watch.complete(null);
        return new WeakReference<>(watch);
    }
}
