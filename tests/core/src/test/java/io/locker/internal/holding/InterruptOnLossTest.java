package io.locker.internal.holding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.testkit.Await;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
    void aHoldForgetsAWatchThatHasEnded() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            WeakReference<CompletableFuture<?>> watch = endedWatchOf(hold);

            Await.until("the watch is collected", () -> {
                System.gc();
                return watch.get() == null;
            });
        }
    }

    private static WeakReference<CompletableFuture<?>> endedWatchOf(Hold hold) {
        CompletableFuture<?> watch = hold.lost();
        watch.complete(null);
        return new WeakReference<>(watch);
    }
}
