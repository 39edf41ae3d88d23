package io.locker.spring;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Advice inside the lock may subscribe without the subscriber's context, or more than once. */
class ReactiveAdviceTest {
    @AutoClose
    private final TestApplication application = new TestApplication(
            Advice.class, ReactiveTransactionTest.Transactions.class, ConcurrentMapCacheManager.class, Prices.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Prices prices = application.bean(Prices.class);
    private final ManualTransactions manager = application.bean(ManualTransactions.class);

    enum Cache {
        CACHEABLE,
        PUT,
        SYNC,
        WITHOUT_TRANSACTION
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Retried {
        int value();
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Detached {}

    @Aspect
    @Order(1)
    @EnableCaching(order = 2)
    @EnableAspectJAutoProxy
    static class Advice {
        @Around("@annotation(retried)")
        Object retry(ProceedingJoinPoint call, Retried retried) throws Throwable {
            return ((Mono<?>) call.proceed()).retry(retried.value());
        }

        /** Proceeds with a copy of the invocation, on another thread, and subscribes without the context. */
        @Around("@annotation(io.locker.spring.ReactiveAdviceTest.Detached)")
        Object detach(ProceedingJoinPoint call) {
            return Mono.delay(ofMillis(1)).flatMap(later -> {
                try {
                    return Mono.fromFuture(((Mono<?>) call.proceed()).toFuture(), true);
                } catch (Throwable e) {
                    return Mono.error(e);
                }
            });
        }
    }

    static class Prices {
        @Locked("a")
        @Cacheable("prices")
        @Transactional
        public Flux<String> cacheable(Mono<String> work) {
            return work.flux();
        }

        @Locked("a")
        @CachePut("prices")
        @Transactional
        public Flux<String> put(Mono<String> work) {
            return work.flux();
        }

        @Locked("a")
        @Cacheable(value = "prices", sync = true)
        @Transactional
        public Mono<String> sync(Mono<String> work) {
            return work;
        }

        @Locked("a")
        @Cacheable("prices")
        public Flux<String> withoutTransaction(Mono<String> work) {
            return work.flux();
        }

        @Locked("a")
        public Mono<String> plain(Mono<String> work) {
            return work;
        }

        @Locked("a")
        @Retried(5)
        @Transactional
        public Mono<String> retried(Mono<String> work) {
            return work;
        }

        /** The transactions of this test have no connection, so the guard refuses each attempt. */
        @Locked(value = "a", guard = true)
        @Retried(5)
        @Transactional
        public Mono<String> guarded() {
            return Mono.just("unguarded");
        }

        @Locked(value = "a", mode = LockMode.SHARED)
        @Detached
        public Mono<String> detached(@Nullable Hold hold, Function<@Nullable Hold, Mono<String>> work) {
            return work.apply(hold);
        }

        @Locked(all = "#{#names}")
        public Mono<String> several(List<String> names) {
            return Mono.just("ran");
        }
    }

    private Mono<String> call(Cache cache, Mono<String> work) {
        return switch (cache) {
            case CACHEABLE -> prices.cacheable(work).singleOrEmpty();
            case PUT -> prices.put(work).singleOrEmpty();
            case SYNC -> prices.sync(work);
            case WITHOUT_TRANSACTION -> prices.withoutTransaction(work).singleOrEmpty();
        };
    }

    @ParameterizedTest
    @EnumSource
    void aCachedMethodRunsAndItsNestedCallSharesTheHold(Cache cache) {
        assertThat(call(cache, prices.plain(Mono.just("7"))).block(Await.SOON)).isEqualTo("7");
        assertThat(manager.steps())
                .isEqualTo(cache == Cache.WITHOUT_TRANSACTION ? List.of() : List.of("begin", "commit"));
    }

    @ParameterizedTest
    @EnumSource
    void workThatACacheContinuesAfterACancellationKeepsTheLock(Cache cache) {
        Sinks.One<String> work = Sinks.one();
        Disposable subscription = call(cache, work.asMono()).subscribe();
        Await.until("the work has begun", () -> work.currentSubscriberCount() > 0);
        subscription.dispose();
        try {
            Await.always(ofMillis(100), "the lock is held", () -> locks.isLocked("a"));
        } finally {
            work.tryEmitValue("7");
        }
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @ParameterizedTest
    @EnumSource
    void aLossCancelsCachedWorkAndNothingIsCached(Cache cache) {
        Sinks.One<String> sink = Sinks.one();
        Mono<String> work = sink.asMono();
        CompletableFuture<String> outcome = call(cache, work).toFuture();
        Await.until("the work has begun", () -> sink.currentSubscriberCount() > 0);
        locks.breakLock("a");
        assertThatThrownBy(outcome::join).hasCauseInstanceOf(LockLostException.class);
        Await.until("the work is cancelled", () -> sink.currentSubscriberCount() == 0);
        sink.tryEmitValue("7");
        assertThat(call(cache, work).block(Await.SOON)).isEqualTo("7");
    }

    @Test
    void eachAttemptChecksTheGuard() {
        assertThatThrownBy(() -> prices.guarded().block(Await.SOON)).hasMessageContaining("needs an R2DBC transaction");
        assertThat(manager.steps()).filteredOn("rollback"::equals).hasSize(6);
    }

    @Test
    void aCancellationReachesALaterAttemptBeforeTheRelease() {
        AtomicInteger attempts = new AtomicInteger();
        Sinks.One<String> last = Sinks.one();
        Disposable subscription = prices.retried(Mono.defer(
                        () -> attempts.incrementAndGet() < 4 ? Mono.error(new ArithmeticException()) : last.asMono()))
                .subscribe();
        Await.until("the last attempt", () -> last.currentSubscriberCount() > 0);
        subscription.dispose();
        Await.until("the release", () -> !locks.isLocked("a"));
        assertThat(last.currentSubscriberCount()).isZero();
    }

    @Test
    void parallelSubscriptionsToOneResultEachUseTheirOwnHold() throws Exception {
        CurrentHolds current = application.bean(CurrentHolds.class);
        Sinks.One<String> end = Sinks.one();
        Mono<String> call = prices.detached(
                null,
                hold -> end.asMono()
                        .thenReturn("own="
                                + (hold != null
                                        && hold.token().equals(current.get("a").token()))));
        CompletableFuture<List<String>> outcomes =
                Flux.merge(call, call, call).collectList().toFuture();
        Await.until("all have begun", () -> end.currentSubscriberCount() == 3 || outcomes.isDone());
        end.tryEmitValue("now");
        assertThat(Await.get(outcomes)).containsExactly("own=true", "own=true", "own=true");
    }

    @Test
    void aMethodWithAnEmptyListOfLocksRuns() {
        assertThat(prices.several(List.of()).block(Await.SOON)).isEqualTo("ran");
    }
}
