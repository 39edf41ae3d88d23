package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.ClaimObserver;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockTimeoutException;
import io.locker.guards.StaleTokenException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The annotation beside Spring's other advice and callbacks. */
class LockedAdviceTest {
    @AutoClose
    private final TestApplication application =
            new TestApplication(LockedTransactionTest.Database.class, Retries.class, Orders.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Orders orders = application.bean(Orders.class);

    @EnableRetry
    static class Retries {
        @Bean
        String tenant() {
            return "acme";
        }
    }

    static class Orders {
        @Autowired
        @Nullable
        Orders self;

        public Orders injected() {
            return Objects.requireNonNull(self);
        }

        @Locked("a")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public boolean isProtected(@Nullable Hold hold) {
            return hold != null && inTransaction();
        }

        @Locked(value = "#{@tenant}", onBusy = OnBusy.FALLBACK, fallback = "inTransaction")
        public boolean orFallback() {
            return false;
        }

        @Transactional
        public boolean inTransaction() {
            return TransactionSynchronizationManager.isActualTransactionActive();
        }

        @Locked(value = "a", waitTime = "0s")
        @Retryable(retryFor = LockTimeoutException.class, backoff = @Backoff(1))
        public void retried() {}

        @Locked(value = "a", onBusy = OnBusy.SKIP, holdAtLeast = "1h")
        @Retryable(backoff = @Backoff(1))
        public void job(AtomicInteger runs) {
            if (runs.incrementAndGet() == 1) {
                throw new ArithmeticException();
            }
        }

        @Locked(value = "a", onBusy = OnBusy.SKIP, interruptOnLoss = false)
        @Retryable(backoff = @Backoff(1))
        public void underOneHold(Runnable attempt) {
            attempt.run();
        }

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        @Retryable(backoff = @Backoff(1))
        public Mono<Object> assembledUnderOneHold(Runnable attempt) {
            attempt.run();
            return Mono.empty();
        }

        @Locked("inner")
        @Transactional
        public void inner(Runnable first) throws InterruptedException {
            first.run();
            new CountDownLatch(1).await();
        }

        @Locked(value = "a", interruptOnLoss = false)
        public boolean undisturbed(Runnable first) {
            first.run();
            return Thread.currentThread().isInterrupted();
        }

        @Locked("a")
        public void endless(Runnable first) throws InterruptedException {
            first.run();
            new CountDownLatch(1).await();
        }

        @Locked("a")
        public Object untyped(Supplier<Object> work) {
            return work.get();
        }

        @Locked("a")
        public Mono<Object> mono(Supplier<Mono<Object>> body) {
            return body.get();
        }

        @Locked(value = "a", guard = true)
        public void guardedWithoutTransaction() {}

        @Locked(value = "a", guard = true)
        @Transactional
        public void guarded() {}
    }

    @Test
    void aSelfInjectedBeanKeepsItsLockAndItsTransaction() {
        assertThat(orders.isProtected(null)).isTrue();
        assertThat(orders.injected().isProtected(null)).isTrue();
        assertThat(orders.inTransaction()).isTrue();
    }

    @Test
    void aNewTransactionReleasesTheLockBeforeTheOuterOneEnds() {
        new TransactionTemplate(application.bean(DataSourceTransactionManager.class)).executeWithoutResult(caller -> {
            assertThat(orders.isProtected(null)).isTrue();
            assertThat(locks.isLocked("a")).isFalse();
        });
    }

    @Test
    void aFallbackHasItsOwnTransaction() {
        locks.holdElsewhere("acme");
        assertThat(orders.orFallback()).isTrue();
    }

    @Test
    void aTimeoutIsRetried() {
        AtomicInteger claims = new AtomicInteger();
        locks.locker().addObserver((template, mode) -> {
            claims.incrementAndGet();
            return new ClaimObserver() {};
        });
        locks.holdElsewhere("a");
        assertThatThrownBy(orders::retried).isInstanceOf(LockTimeoutException.class);
        assertThat(claims).hasValue(3);
    }

    @Test
    void theRetryOfAJobIsNotSkipped() {
        AtomicInteger runs = new AtomicInteger();
        orders.job(runs);
        assertThat(runs).hasValue(2);
    }

    @Test
    void noAttemptStartsUnderALostHold() {
        AtomicInteger attempts = new AtomicInteger();
        Runnable attempt = () -> {
            attempts.incrementAndGet();
            locks.breakLock("a");
            throw new ArithmeticException();
        };
        assertThatThrownBy(() -> orders.underOneHold(attempt)).isInstanceOf(LockLostException.class);
        assertThat(attempts).hasValue(1);
        assertThatThrownBy(orders.assembledUnderOneHold(attempt)::block).isInstanceOf(LockLostException.class);
        assertThat(attempts).hasValue(2);
    }

    @Test
    void anInnerCallDoesNotUseUpTheInterruptOfItsCaller() {
        Runnable step =
                () -> assertThatThrownBy(() -> orders.inner(locks::expireHolds)).isInstanceOf(LockLostException.class);
        assertThatThrownBy(() -> orders.endless(step))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void theLossOfAnInnerLockDoesNotInterruptItsCaller() {
        orders.untyped(() -> assertThatThrownBy(() -> orders.inner(() -> locks.breakLock("inner")))
                .isInstanceOf(LockLostException.class)
                .satisfies(_ -> assertThat(Thread.interrupted()).isFalse()));
    }

    @Test
    void aLossInterruptsTheMethodButNotItsCaller() {
        assertThatThrownBy(() -> orders.endless(() -> locks.breakLock("a")))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void aMethodCanRefuseTheInterrupt() {
        CurrentHolds holds = application.bean(CurrentHolds.class);
        Runnable lose = () -> {
            CompletableFuture<?> told = holds.get("a").lost();
            locks.breakLock("a");
            told.join();
            Await.always(
                    Duration.ofMillis(100),
                    "no interrupt",
                    () -> !Thread.currentThread().isInterrupted());
        };
        assertThatThrownBy(() -> orders.undisturbed(lose))
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.result()).isEqualTo(false));
    }

    @Test
    void aReturnedPublisherIsRefusedUnlessTheMethodDeclaresIt() {
        assertThatThrownBy(() -> orders.untyped(() -> ResponseEntity.ok(Flux.just(1))))
                .hasMessageContaining("outlast");
    }

    @Test
    void aLeaseThatEndsDuringTheReleaseDoesNotFailTheCall() throws Exception {
        Duration timeLeft = Duration.ofSeconds(3);
        CompletableFuture<Hold> hold = new CompletableFuture<>();
        CompletableFuture<Object> call = CompletableFuture.supplyAsync(
                () -> orders.untyped(() -> {
                    locks.delayRequests(Duration.ofMinutes(5));
                    Hold held = application.bean(CurrentHolds.class).get("a");
                    held.extend(timeLeft, Duration.ZERO);
                    return hold.complete(held);
                }),
                task -> DaemonThreads.start("caller", task));
        Await.until("the release begins", () -> hold.isDone() && !hold.join().isValid());
        Await.always(timeLeft, "the release is under way", () -> !call.isDone());
        locks.reset();
        Await.until("the call ends", () -> {
            locks.expireHolds();
            return call.isDone();
        });
        assertThat(Await.get(call)).isEqualTo(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"body", "callable", "scheduled"})
    void blockingCodeKeepsTheLockAfterACancellation(String where) {
        Semaphore gate = new Semaphore(0);
        Mono<Object> blocking = Mono.fromRunnable(gate::acquireUninterruptibly);
        var subscription = orders.mono(() -> switch (where) {
                    case "body" -> Mono.justOrEmpty(blocking.block());
                    case "callable" -> blocking;
                    default -> blocking.subscribeOn(Schedulers.boundedElastic());
                })
                .subscribe();
        Await.until("the code blocks", gate::hasQueuedThreads);
        subscription.dispose();
        Await.always(Duration.ofMillis(200), "the lock is held", () -> locks.isLocked("a"));
        gate.release();
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @Test
    void theGuardRefusesAnOlderTokenInAJdbcTransaction() {
        assertThatThrownBy(orders::guardedWithoutTransaction).hasMessageContaining("add @Transactional");
        orders.guarded();
        new JdbcTemplate(application.bean(DataSource.class))
                .update("update locker_guard set token = ?", Long.MAX_VALUE);
        assertThatThrownBy(orders::guarded).isInstanceOf(StaleTokenException.class);
    }
}
