package io.locker.spring;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockTimeoutException;
import io.locker.micrometer.LockObservations;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Methods whose work goes on after they have returned. */
class LockedFutureAndPublisherTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Later.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Later later = application.bean(Later.class);
    private final CompletableFuture<String> work = new CompletableFuture<>();

    static class Later {
        @Locked(value = "a", waitTime = "0s")
        public CompletableFuture<String> future(Supplier<CompletableFuture<String>> work) {
            return work.get();
        }

        @Locked("b")
        public Mono<String> inner(Mono<String> work) {
            return work;
        }

        @Locked(all = {"c", "d", "e"})
        public Mono<String> several(Mono<String> work) {
            return work;
        }

        @Locked("a")
        public Mono<String> mono(Mono<String> work) {
            return work;
        }

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        public Flux<Boolean> flux(@Nullable Hold hold) {
            return Flux.range(0, 2).map(each -> hold != null && hold.isValid());
        }
    }

    private CompletableFuture<String> start(String kind) {
        CompletableFuture<String> outcome = kind.equals("future")
                ? later.future(() -> work)
                : later.mono(Mono.fromFuture(work)).toFuture();
        Await.until("the work has begun", () -> work.getNumberOfDependents() > 0);
        return outcome;
    }

    @Test
    void theLocksOfASubscriptionJoinTheTraceInItsContext() {
        List<Observation.Context> created = new CopyOnWriteArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(created::add);
        Observation request = Observation.start("request", registry);
        application.bean(Locker.class).addObserver(new LockObservations(registry));

        later.mono(later.inner(later.several(Mono.just("done"))))
                .contextWrite(context -> context.put("micrometer.observation", request))
                .block();

        assertThat(created)
                .filteredOn(each -> each.getName().startsWith("locker."))
                .hasSize(10)
                .allMatch(each -> request.equals(each.getParentObservation()));
        assertThat(registry.getCurrentObservation()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"future", "mono"})
    void theLockIsHeldUntilTheWorkEnds(String kind) throws Exception {
        CompletableFuture<String> outcome = start(kind);
        assertThatThrownBy(later.future(() -> work)::join).hasCauseInstanceOf(LockTimeoutException.class);
        work.complete("done");
        assertThat(Await.get(outcome)).isEqualTo("done");
        assertThat(locks.isLocked("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"future", "mono"})
    void theLockIsReleasedBeforeAFailureIsReported(String kind) {
        CompletableFuture<String> outcome = start(kind);
        work.completeExceptionally(new ArithmeticException());
        assertThatThrownBy(outcome::join).hasCauseInstanceOf(ArithmeticException.class);
        assertThat(locks.isLocked("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"future", "mono"})
    void aLossCancelsTheWorkAndIsThrown(String kind) {
        CompletableFuture<String> outcome = start(kind);
        locks.breakLock("a");
        assertThatThrownBy(outcome::join).hasCauseInstanceOf(LockLostException.class);
        Await.until("the work is cancelled", work::isCancelled);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stagesOfAFutureHaveTheCallersClassLoader(boolean lockIsLost) throws Exception {
        Thread caller = Thread.currentThread();
        ClassLoader previous = caller.getContextClassLoader();
        ClassLoader own = new ClassLoader(previous) {};
        CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
        caller.setContextClassLoader(own);
        try {
            CompletableFuture<String> outcome = start("future");
            var _ = (lockIsLost ? work : outcome)
                    .handle((result, failure) ->
                            seen.complete(Thread.currentThread().getContextClassLoader()));
        } finally {
            caller.setContextClassLoader(previous);
        }
        if (lockIsLost) {
            locks.breakLock("a");
        } else {
            work.complete("done");
        }
        assertThat(Await.get(seen)).isSameAs(own);
    }

    @Test
    void aCancelledFutureKeepsTheLockWhileItsWorkGoesOn() {
        start("future").cancel(true);
        Await.always(ofMillis(50), "the lock is held", () -> locks.isLocked("a"));
        work.complete("done");
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @Test
    void twoFuturesNeverShareOneHold() {
        assertThatThrownBy(() -> later.future(() -> start("future").thenCombine(start("future"), String::concat)))
                .hasMessageContaining("is still using");
        // Closing the application waits for the first future.
        work.complete("done");
    }

    @Test
    void cancelledSubscriptionsLeaveNothingBehind() throws Exception {
        CompletableFuture<String> holder = start("mono");
        later.mono(Mono.never()).subscribe().dispose();
        holder.cancel(true);
        for (int i = 0; i < 200; i++) {
            later.mono(Mono.never()).subscribe().dispose();
        }
        assertThat(Await.get(later.mono(Mono.just("next")).toFuture())).isEqualTo("next");
    }

    @Test
    void eachSubscriptionTakesTheLockAnew() {
        Flux<Boolean> flux = later.flux(null);
        assertThat(flux.repeat(1).collectList().block()).containsExactly(true, true, true, true);
        locks.holdElsewhere("a");
        assertThat(flux.collectList().block()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "fallback", "return", "map", "race", "nested"})
    void abandonedBlockingCodeKeepsTheLock(String how) {
        Semaphore gate = new Semaphore(0);
        Mono<String> blocking =
                Mono.<String>fromRunnable(gate::acquireUninterruptibly).subscribeOn(Schedulers.boundedElastic());
        Mono<String> timer = Mono.fromFuture(work);
        Mono<String> body = switch (how) {
            case "timeout" -> blocking.timeout(timer);
            case "fallback" -> blocking.timeout(timer, Mono.just("late"));
            case "return" -> blocking.timeout(timer).onErrorReturn("late");
            case "map" -> blocking.timeout(timer).onErrorMap(IllegalStateException::new);
            case "race" -> blocking.or(timer);
            default -> later.inner(blocking).timeout(timer, Mono.just("late"));
        };
        CompletableFuture<String> outcome = later.mono(body).toFuture();
        try {
            Await.until("the code blocks", gate::hasQueuedThreads);
            work.complete("late");
            Await.until("the caller has its answer", outcome::isDone);
            assertThat(outcome.isCompletedExceptionally()).isEqualTo(how.equals("timeout") || how.equals("map"));
            Await.always(ofMillis(50), "the lock is held", () -> locks.isLocked("a"));
        } finally {
            gate.release();
        }
        Await.until("the release", () -> !locks.isLocked("a"));
    }
}
