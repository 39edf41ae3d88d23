package io.locker.test;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.MergeOptions;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Waiting;
import io.locker.testkit.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the calls of a client that has already used its store do after {@link TestLocker#refuseRequests}. */
class RefusedRequestsTest {
    @AutoClose
    private final TestLocker locks = new TestLocker();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    interface Call {
        void make(Locker locker, Hold held) throws Exception;
    }

    static Stream<Named<Call>> blockingCalls() {
        AcquireOptions polling = AcquireOptions.defaults().waiting(Waiting.poll(ofMillis(100)));
        return Stream.of(
                named("acquire", (locker, held) -> locker.lock("a").acquire().close()),
                named(
                        "poll",
                        (locker, held) -> locker.lock("a").acquire(polling).close()),
                named(
                        "limited wait",
                        (locker, held) -> locker.lock("a")
                                .acquire(AcquireOptions.within(ofMillis(50)))
                                .close()),
                named("run", (locker, held) -> locker.lock("a").run(Hold::check)),
                named("ticket", (locker, held) -> locker.lock("a").takeTicket().close()),
                named("Lock.lock", (locker, held) -> locker.reentrantLock("a").lock()),
                named(
                        "semaphore",
                        (locker, held) -> locker.semaphore("a", 2).acquire(1).close()),
                named(
                        "several locks",
                        (locker, held) -> locker.all("a", "b").acquire().close()),
                named(
                        "single flight",
                        (locker, held) -> locker.singleFlight("a").get(() -> "result")),
                named(
                        "merge",
                        (locker, held) -> locker.mergePoint("a", MergeOptions.text(), batch -> {})
                                .submit("operation")),
                named("upgrade", (locker, held) -> held.upgrade().close()));
    }

    @ParameterizedTest
    @MethodSource("blockingCalls")
    void aBlockingCallThrows(Call call) throws InterruptedException {
        Hold held = locks.locker().lock("held").update().acquire();
        locks.refuseRequests();

        Future<?> made = threads.submit(() -> {
            call.make(locks.locker(), held);
            return true;
        });

        assertThatThrownBy(() -> Await.get(made)).hasCauseInstanceOf(BackendUnavailableException.class);
    }

    @Test
    void aReleaseEndsAtOnceAndTakesEffectAfterTheReset() throws Exception {
        Hold closed = locks.locker().lock("closed").acquire();
        Hold released = locks.locker().lock("released").acquire();
        locks.refuseRequests();

        Await.get(threads.submit(closed::close, true));
        assertThatThrownBy(() -> Await.get(released.releaseAsync()))
                .hasCauseInstanceOf(OutcomeUnknownException.class)
                .hasRootCauseInstanceOf(BackendUnavailableException.class);

        locks.reset();
        Await.until("both locks are free", () -> !locks.isLocked("closed") && !locks.isLocked("released"));
    }

    @Test
    void aLimitedWaitOutlastsTheRefusal() throws Exception {
        locks.locker().lock("a").acquire().close();
        locks.refuseRequests();
        CompletableFuture<Hold> waiter = locks.locker().lock("a").acquireAsync(AcquireOptions.within(ofHours(1)));
        Await.always(ofMillis(100), "the caller waits", () -> !waiter.isDone());

        locks.reset();

        Await.get(waiter).close();
    }
}
