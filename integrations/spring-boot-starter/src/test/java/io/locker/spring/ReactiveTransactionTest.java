package io.locker.spring;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.DeadlockException;
import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A reactive transaction ends before the lock, whoever has begun it. */
class ReactiveTransactionTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Transactions.class, Service.class, Stock.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Stock stock = application.bean(Stock.class);
    private final Service service = application.bean(Service.class);
    private final ManualTransactions manager = application.bean(ManualTransactions.class);
    private final TransactionalOperator transaction = TransactionalOperator.create(manager);

    /** Where the transaction begins. */
    enum Owner {
        METHOD,
        FLUX_METHOD,
        OPERATOR_INSIDE,
        BEAN_INSIDE,
        CALLER,
        CALLER_AND_METHOD
    }

    @EnableTransactionManagement
    static class Transactions {
        @Bean
        ManualTransactions transactionManager() {
            return new ManualTransactions();
        }
    }

    static class Service {
        @Transactional
        public Mono<String> required(Mono<String> work) {
            return work;
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public Mono<String> separate(Mono<String> work) {
            return work;
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public Mono<String> outside(Mono<String> work) {
            return work;
        }
    }

    static class Stock {
        @Locked("#{#name}")
        public Mono<String> locked(String name, Mono<String> work) {
            return work;
        }

        @Locked("a")
        @Transactional
        public Mono<String> mono(Supplier<Mono<String>> work) {
            return work.get();
        }

        @Locked("a")
        @Transactional
        public Flux<String> flux(Mono<String> work) {
            return work.flux();
        }

        @Locked("a")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public Mono<String> separate(Mono<String> work) {
            return work;
        }
    }

    private Mono<String> call(Owner owner, Mono<String> work) {
        return switch (owner) {
            case METHOD -> stock.mono(() -> work);
            case FLUX_METHOD -> stock.flux(work).last();
            case OPERATOR_INSIDE -> stock.locked("a", transaction.transactional(work));
            case BEAN_INSIDE -> stock.locked("a", service.required(work));
            case CALLER -> transaction.transactional(stock.locked("a", work));
            case CALLER_AND_METHOD -> service.required(stock.mono(() -> work));
        };
    }

    private void awaitStep(String step) {
        Await.until("the " + step, () -> manager.steps().contains(step));
    }

    private void assertHeldUntil(CompletableFuture<Void> step) {
        try {
            Await.always(ofMillis(100), "the lock is held", () -> locks.isLocked("a"));
        } finally {
            step.complete(null);
        }
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @ParameterizedTest
    @EnumSource
    void theLockIsReleasedBetweenTheCommitAndTheResult(Owner owner) throws Exception {
        CompletableFuture<Void> commit = manager.delay("commit");
        CompletableFuture<Boolean> lockedAtResult =
                call(owner, Mono.just("done")).map(done -> locks.isLocked("a")).toFuture();
        awaitStep("commit");
        assertHeldUntil(commit);
        assertThat(Await.get(lockedAtResult)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aCancellationDuringTheCommitKeepsTheLock(Owner owner) {
        CompletableFuture<Void> commit = manager.delay("commit");
        Disposable subscription = call(owner, Mono.just("done")).subscribe();
        awaitStep("commit");
        subscription.dispose();
        assertHeldUntil(commit);
    }

    @ParameterizedTest
    @EnumSource
    void aCancellationDuringTheWorkKeepsTheLockUntilTheRollback(Owner owner) {
        CompletableFuture<Void> rollback = manager.delay("rollback");
        Sinks.One<String> work = Sinks.one();
        Disposable subscription = call(owner, work.asMono()).subscribe();
        Await.until("the work has begun", () -> work.currentSubscriberCount() > 0);
        subscription.dispose();
        awaitStep("rollback");
        assertHeldUntil(rollback);
    }

    @Test
    void aCommitThatTheMethodItselfAbandonsKeepsTheLock() throws Exception {
        CompletableFuture<Void> commit = manager.delay("commit");
        Sinks.One<String> timer = Sinks.one();
        CompletableFuture<String> outcome = stock.locked(
                        "a", service.required(Mono.just("done")).timeout(timer.asMono(), Mono.just("late")))
                .toFuture();
        awaitStep("commit");
        timer.tryEmitValue("now");
        assertThat(Await.get(outcome)).isEqualTo("late");
        assertHeldUntil(commit);
    }

    @Test
    void aCancellationDuringTheBeginRollsBackWithoutCallingTheMethod() {
        CompletableFuture<Void> begin = manager.delay("begin");
        AtomicBoolean called = new AtomicBoolean();
        Disposable subscription =
                stock.mono(() -> Mono.just("called=" + called.getAndSet(true))).subscribe();
        awaitStep("begin");
        subscription.dispose();
        Await.until("the release", () -> !locks.isLocked("a"));
        begin.complete(null);
        awaitStep("rollback");
        assertThat(called).isFalse();
    }

    /** The hold's deadline passes just before the commit, so only the check can notice it in time. */
    @ParameterizedTest
    @EnumSource
    void aLostHoldRollsTheTransactionBack(Owner owner) {
        Mono<String> work = Mono.fromSupplier(() -> {
            locks.expireHolds();
            return "done";
        });
        assertThatThrownBy(call(owner, work)::block).isInstanceOf(LockLostException.class);
        awaitStep("rollback");
        assertThat(manager.steps()).containsExactly("begin", "rollback");
    }

    @Test
    void aHoldThatIsLostAfterTheMethodRollsTheCallersTransactionBack() {
        Mono<String> outer =
                transaction.transactional(stock.locked("a", Mono.just("done")).doOnNext(done -> locks.expireHolds()));
        assertThatThrownBy(outer::block).isInstanceOf(LockLostException.class);
        assertThat(manager.steps()).containsExactly("begin", "rollback");
    }

    @Test
    void theCallsOfOneTransactionShareItsHoldAndTakeTurns() {
        Overlaps overlaps = new Overlaps();
        Mono<String> one = stock.locked("a", overlaps.work());
        Flux<String> all =
                Flux.merge(one, one, one).concatWith(service.separate(one)).concatWith(service.outside(one));
        assertThat(transaction.transactional(all).count().block(Await.SOON)).isEqualTo(5);
        assertThat(overlaps.most()).isEqualTo(1);
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void aNestedCallKeepsItsTurnUntilItsOwnTransactionHasCommitted() throws Exception {
        CompletableFuture<Void> commit = manager.delay("commit");
        AtomicInteger calls = new AtomicInteger();
        Mono<String> branch =
                service.required(stock.locked("a", Mono.fromSupplier(() -> "" + calls.incrementAndGet())));
        Mono<String> both = Flux.merge(branch, branch).sort().collect(Collectors.joining(" "));
        CompletableFuture<String> outcome = stock.locked("a", both).toFuture();
        awaitStep("commit");
        Await.always(ofMillis(100), "the other branch waits", () -> calls.get() == 1);
        commit.complete(null);
        assertThat(Await.get(outcome)).isEqualTo("1 2");
    }

    @Test
    void aNewTransactionFreesTheLockBeforeTheCallersEnds() {
        Mono<Boolean> lockedAfterwards = stock.separate(Mono.just("done")).map(done -> locks.isLocked("a"));
        assertThat(transaction.transactional(lockedAfterwards).block(Await.SOON))
                .isFalse();
    }

    @Test
    void aNewTransactionKeepsTheLockThroughACancelledCommit() {
        CompletableFuture<Void> commit = manager.delay("commit");
        Sinks.One<String> timer = Sinks.one();
        transaction
                .transactional(stock.separate(Mono.just("done")).timeout(timer.asMono(), Mono.never()))
                .subscribe();
        awaitStep("commit");
        timer.tryEmitValue("now");
        assertHeldUntil(commit);
    }

    @Test
    void aTransactionInsideAnotherDoesNotEndTheOuterOnesUseOfTheLock() {
        Sinks.One<String> rest = Sinks.one();
        CompletableFuture<Void> rollback = manager.delay("rollback");
        Disposable subscription = stock.locked(
                        "a",
                        service.required(service.separate(Mono.just("inner")).then(rest.asMono())))
                .subscribe();
        Await.until("the inner transaction has ended", () -> rest.currentSubscriberCount() > 0);
        subscription.dispose();
        assertHeldUntil(rollback);
    }

    /** Spring reports no completion here. */
    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void aFailureAfterTheCommitStillReleases(Owner owner) {
        TransactionSynchronization failing = new TransactionSynchronization() {
            @Override
            public Mono<Void> afterCommit() {
                return Mono.error(new ArithmeticException());
            }
        };
        Mono<String> work = TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(current -> current.registerSynchronization(failing))
                .thenReturn("done");
        assertThatThrownBy(call(owner, work)::block).isInstanceOf(RuntimeException.class);
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    /** Spring rolls the outer transaction back while that is suspended, and reports no completion of it. */
    @ParameterizedTest
    @CsvSource({"begin, false", "commit, false", "rollback, false", "begin, true", "commit, true", "rollback, true"})
    @Tag("ci")
    void aCancellationInASeparateTransactionStillReleases(String step, boolean ofCaller) {
        CompletableFuture<CompletableFuture<Void>> delay = new CompletableFuture<>();
        Sinks.One<String> pending = Sinks.one();
        Mono<String> inner = Mono.defer(() -> {
            delay.complete(manager.delay(step));
            manager.steps().clear();
            Mono<String> statement = Mono.fromFuture(CompletableFuture.completedFuture("done"));
            return service.separate(step.equals("rollback") ? statement.then(pending.asMono()) : statement);
        });
        Disposable subscription = (ofCaller
                        ? service.required(stock.locked("a", Mono.just("done")).then(inner))
                        : stock.mono(() -> inner))
                .subscribe(done -> {}, failure -> {});
        Await.until(
                "the inner transaction",
                () -> delay.isDone()
                        && (step.equals("rollback")
                                ? pending.currentSubscriberCount() > 0
                                : manager.steps().contains(step)));
        subscription.dispose();
        if (!step.equals("begin")) {
            Await.always(ofMillis(1500), "the lock is held", () -> locks.isLocked("a"));
        }
        delay.join().complete(null);
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @Test
    void aCancellationAfterATransactionHasEndedIsReported() {
        BeanWarnings warnings = new BeanWarnings(Stock.class);
        try {
            Sinks.One<String> write = Sinks.one();
            Disposable subscription = stock.locked(
                            "a", service.required(Mono.just("read")).then(write.asMono()))
                    .subscribe();
            Await.until("the write has begun", () -> write.currentSubscriberCount() > 0);
            subscription.dispose();
            assertThat(warnings.all()).anyMatch(warning -> warning.contains("cancelled outside of a transaction"));
        } finally {
            warnings.close();
        }
    }

    @Test
    @Tag("ci")
    void oneOfTwoTransactionsThatWaitForEachOtherFails() {
        Sinks.Empty<String> bothHold = Sinks.empty();
        AtomicInteger holding = new AtomicInteger();
        Mono<String> meet = Mono.defer(() -> {
            if (holding.incrementAndGet() == 2) {
                bothHold.tryEmitEmpty();
            }
            return bothHold.asMono();
        });
        List<String> outcomes = Flux.just(List.of("a", "b"), List.of("b", "a"))
                .flatMap(names -> transaction
                        .transactional(
                                stock.locked(names.get(0), meet).then(stock.locked(names.get(1), Mono.just("done"))))
                        .onErrorReturn(DeadlockException.class, "deadlock"))
                .collectList()
                .block(Await.SOON);
        assertThat(outcomes).containsExactlyInAnyOrder("done", "deadlock");
    }
}
