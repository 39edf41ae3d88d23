package io.locker.spring;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.ClaimObserver;
import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockTimeoutException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** A reactive call from a thread that has a transaction, a request or a lock. */
class ReactiveCallerThreadTest {
    private static final Mono<String> DONE = Mono.just("done");

    @AutoClose
    private final TestApplication application = new TestApplication(Stock.class, Events.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Stock stock = application.bean(Stock.class);
    private final DataSourceTransactionManager manager =
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
    private final TransactionTemplate transaction = new TransactionTemplate(manager);

    record Events(ApplicationEventPublisher publisher) {}

    record Sold(Mono<String> work) {}

    static class Stock {
        @Locked("#{#name}")
        public Mono<String> reactive(String name, Mono<String> work) {
            return work;
        }

        @Locked(value = "a", waitTime = "20ms")
        public Mono<String> impatient() {
            return DONE;
        }

        @Locked("a")
        public Mono<String> reported() {
            return DONE;
        }

        @Locked(value = "a", mode = LockMode.SHARED)
        public Mono<String> shared() {
            return DONE;
        }

        @Locked(value = "a", mode = LockMode.UPDATE)
        public Mono<String> update() {
            return DONE;
        }

        @Locked(value = "a", holdAtLeast = "1h", onBusy = OnBusy.SKIP)
        public Mono<String> alert() {
            return DONE;
        }

        @Locked(value = "s", limit = 2)
        public Mono<String> limited(Mono<String> work) {
            return work;
        }

        @Locked(all = {"a", "b"})
        public Mono<String> both(Supplier<String> body) {
            return Mono.just(body.get());
        }

        @Locked("a")
        @EventListener
        public Mono<Void> on(Sold event) {
            return event.work().then();
        }

        @Locked(value = "a", waitTime = "1m")
        public <T> T blocking(Supplier<T> work) {
            return work.get();
        }
    }

    private Mono<String> sell() {
        return stock.reactive("a", DONE);
    }

    private void inTransaction(Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"free", "busy", "reactive transaction", "rollback"})
    void theTransactionKeepsTheLock(String situation) {
        AutoCloseable elsewhere = situation.equals("busy") ? locks.holdElsewhere("a") : () -> {};
        Mono<String> call = situation.equals("reactive transaction")
                ? TransactionalOperator.create(new ManualTransactions()).transactional(sell())
                : sell();
        transaction.executeWithoutResult(status -> {
            CompletableFuture<String> outcome = call.toFuture();
            Mono.fromCallable(() -> {
                        elsewhere.close();
                        return Await.get(outcome);
                    })
                    .block();
            Await.always(ofMillis(50), "the lock is held", () -> locks.isLocked("a"));
            if (situation.equals("rollback")) {
                status.setRollbackOnly();
            }
        });
        assertThat(locks.isLocked("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOperatorThatExtendsBaseSubscriberDoesNotEndTheChain(boolean awaited) {
        Hold elsewhere = locks.holdElsewhere("a");
        Mono<String> call = PassingOperator.after(sell());
        Mono<String> afterAWait =
                Flux.merge(call, Mono.fromRunnable(elsewhere::close)).last();
        inTransaction(() -> {
            assertThat(awaited ? afterAWait.block(Await.SOON) : subscribeTo(afterAWait))
                    .isEqualTo("done");
            assertThat(locks.isLocked("a")).isEqualTo(awaited);
        });
        assertThat(locks.isLocked("a")).isFalse();
    }

    /** Subscribes with callbacks, and returns the value or "skipped" after the end. */
    private static String subscribeTo(Mono<String> call) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        call.defaultIfEmpty("skipped").subscribe(outcome::complete, outcome::completeExceptionally);
        Await.until("the subscription has ended", outcome::isDone);
        return outcome.join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "chained", "other thread", "nested", "bridged"})
    void aDetachedSubscriptionReleasesWhenItEnds(String how) {
        Mono<String> call = switch (how) {
            case "plain" -> sell();
            case "chained" -> sell().then(sell());
            case "other thread" -> sell().subscribeOn(Schedulers.boundedElastic());
            case "nested" -> stock.reactive("b", sell());
            default -> // as Kotlin's mono {} does, this passes on only the context
                Mono.deferContextual(
                        context -> Mono.fromFuture(sell().contextWrite(context).toFuture()));
        };
        inTransaction(() -> {
            assertThat(subscribeTo(call)).isEqualTo("done");
            assertThat(List.of("a", "b")).noneMatch(locks::isLocked);
            locks.expireHolds(); // must not fail the commit
        });
    }

    @Test
    void aDetachedSubscriptionLeavesTheThreadHoweverQuickItsGrant() {
        Thread caller = Thread.currentThread();
        Mono<String> call =
                stock.reactive("a", Mono.fromSupplier(() -> "same=" + caller.equals(Thread.currentThread())));
        for (int round = 0; round < 300; round++) {
            CompletableFuture<String> outcome = new CompletableFuture<>();
            inTransaction(() -> {
                call.subscribe(outcome::complete, outcome::completeExceptionally);
                assertThat(outcome).succeedsWithin(Await.SOON).isEqualTo("same=false");
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cache, false", "share, false", "subscriber, false", "event, false",
        "cache, true", "share, true", "subscriber, true", "event, true"
    })
    void anotherUnawaitedChainIsKeptOnlyIfTheThreadRunsIt(String how, boolean busy) {
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        Mono<String> work = DONE.doOnNext(done -> worker.complete(Thread.currentThread()));
        Mono<String> call = stock.reactive("a", work);
        Optional<Hold> elsewhere = busy ? Optional.of(locks.holdElsewhere("a")) : Optional.empty();
        inTransaction(() -> {
            switch (how) {
                case "cache" -> call.cache().subscribe();
                case "share" -> call.flux().share().subscribe();
                case "subscriber" -> call.subscribe(new BaseSubscriber<String>() {});
                default -> application.bean(Events.class).publisher().publishEvent(new Sold(work));
            }
            elsewhere.ifPresent(Hold::close);
            Await.until("the work has run", worker::isDone);
            assertThat(worker.join().equals(Thread.currentThread())).isEqualTo(!busy);
            if (busy) {
                Await.until("the release", () -> !locks.isLocked("a"));
            } else {
                Await.always(ofMillis(50), "the lock is held", () -> locks.isLocked("a"));
            }
        });
    }

    @Test
    void holdAtLeastLimitsTheDetachedSubscriptionsOfATransaction() {
        inTransaction(() -> assertThat(
                        Stream.generate(() -> subscribeTo(stock.alert())).limit(3))
                .containsExactly("done", "skipped", "skipped"));
    }

    @Test
    void theTransactionKeepsADetachedCallThatRunsOnItsThread() {
        Mono<String> call = Mono.deferContextual(context -> Mono.fromCallable(sell().contextWrite(context)::block));
        inTransaction(() -> {
            assertThat(subscribeTo(call)).isEqualTo("done");
            assertThat(locks.isLocked("a")).isTrue();
        });
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void aDetachedSubscriptionSharesTheHoldOfAnAwaitedOne() {
        inTransaction(() -> {
            sell().block(Await.SOON);
            assertThat(subscribeTo(sell())).isEqualTo("done");
            assertThat(locks.isLocked("a")).isTrue();
        });
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    @Tag("ci")
    void detachedSubscriptionsOfTwoTransactionsAreNoDeadlock() {
        Phaser together = new Phaser(2);
        List<CompletableFuture<String>> outcomes = Stream.of(List.of("a", "b"), List.of("b", "a"))
                .map(names -> {
                    CompletableFuture<String> outcome = new CompletableFuture<>();
                    new Thread(() -> inTransaction(() -> {
                                stock.reactive(names.get(0), DONE).block(Await.SOON);
                                together.arriveAndAwaitAdvance();
                                stock.reactive(names.get(1), DONE)
                                        .subscribe(outcome::complete, outcome::completeExceptionally);
                                Await.always(
                                        Duration.ofSeconds(3), "no failure", () -> !outcome.isCompletedExceptionally());
                            }))
                            .start();
                    return outcome;
                })
                .toList();
        assertThat(outcomes).map(CompletableFuture::join).containsExactly("done", "done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"again", "chained", "other thread", "parallel", "blocking", "new transaction"})
    void aLaterCallOfTheTransactionDoesNotWaitForItsEnd(String how) {
        Mono<String> onOtherThread =
                Mono.fromFuture(() -> new CompletableFuture<String>().completeAsync(() -> "answer"));
        Overlaps overlaps = new Overlaps();
        Mono<String> overlapping = stock.reactive("a", overlaps.work());
        TransactionTemplate separate = new TransactionTemplate(manager);
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        inTransaction(() -> {
            overlapping.block(Await.SOON);
            switch (how) {
                case "again" -> sell().block(Await.SOON);
                case "chained" -> sell().then(sell()).repeat(2).blockLast(Await.SOON);
                case "other thread" ->
                    Flux.range(0, 3)
                            .concatMap(each -> sell().then(onOtherThread))
                            .blockLast(Await.SOON);
                case "parallel" -> Flux.merge(overlapping, overlapping).blockLast(Await.SOON);
                case "blocking" -> {
                    stock.blocking(() -> "done");
                    sell().block(Await.SOON);
                }
                default -> separate.execute(status -> sell().block(Await.SOON));
            }
            assertThat(locks.isLocked("a")).isTrue();
        });
        assertThat(overlaps.most()).isEqualTo(1);
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void aCallSharesTheHoldOfABlockingCallThatHasReturned() {
        inTransaction(() -> {
            stock.blocking(() -> "done");
            assertThat(sell().block(Await.SOON)).isEqualTo("done");
        });
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void aCallAfterTheCommitDoesNotWaitForTheTransaction() {
        AtomicReference<String> outcome = new AtomicReference<>("none");
        inTransaction(() -> {
            sell().block(Await.SOON);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    outcome.set(String.valueOf(sell().block(Await.SOON)));
                }
            });
        });
        assertThat(outcome).hasValue("done");
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void aBlockingCallWaitsForARunningSubscriptionOfItsTransaction() {
        inTransaction(() -> {
            Sinks.Empty<Void> ended = Sinks.empty();
            CompletableFuture<Void> hasEnded = ended.asMono().toFuture();
            stock.reactive("a", DONE.delayElement(ofMillis(50)).doOnNext(done -> ended.tryEmitEmpty()))
                    .subscribe();
            assertThat(stock.blocking(hasEnded::isDone)).isTrue();
        });
    }

    @Test
    void aMonoThatIsOnlyAssembledInATransactionHoldsNothing() {
        Mono<String> assembled = transaction.execute(status -> {
            Mono<String> call = sell();
            assertThat(locks.isLocked("a")).isFalse();
            return call;
        });
        assertThat(assembled)
                .satisfies(call -> assertThat(call.block(Await.SOON)).isEqualTo("done"));
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void workThatOutlastsItsTransactionExcludesTheThreadsNextCall() {
        Sinks.One<String> work = Sinks.one();
        inTransaction(() -> stock.reactive("a", work.asMono()).subscribe());
        Await.until("the work has begun", () -> work.currentSubscriberCount() > 0);
        inTransaction(() -> assertThatThrownBy(stock.impatient()::block).isInstanceOf(LockTimeoutException.class));
        work.tryEmitValue("done");
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @Test
    void aHoldThatIsLostBeforeTheCommitFailsTheTransaction() {
        assertThatThrownBy(() -> inTransaction(() -> {
                    sell().block(Await.SOON);
                    locks.expireHolds();
                }))
                .isInstanceOf(LockLostException.class);
    }

    @Test
    @Tag("ci")
    void oneOfTwoTransactionsThatWaitForEachOtherFails() {
        Phaser bothHold = new Phaser(2);
        List<CompletableFuture<String>> outcomes = Stream.of(List.of("a", "b"), List.of("b", "a"))
                .map(names -> CompletableFuture.supplyAsync(
                        () -> String.valueOf(transaction.<String>execute(status -> {
                            stock.reactive(names.get(0), DONE).block(Await.SOON);
                            bothHold.arriveAndAwaitAdvance();
                            return stock.reactive(names.get(1), DONE)
                                    .onErrorReturn(DeadlockException.class, "deadlock")
                                    .block(Await.SOON);
                        })),
                        task -> new Thread(task).start()))
                .toList();
        assertThat(outcomes).map(CompletableFuture::join).containsExactlyInAnyOrder("done", "deadlock");
    }

    @Test
    void aCallWithAFreeLockStartsOnTheThreadOfATransactionOrARequest() {
        Thread caller = Thread.currentThread();
        Mono<String> call = stock.both(() -> "same=" + caller.equals(Thread.currentThread()));
        inTransaction(() -> assertThat(call.block()).isEqualTo("same=true"));
        inRequest(() -> assertThat(call.block()).isEqualTo("same=true"));
    }

    @Test
    void aTimeoutEndsTheCallOfARequestAlthoughTheBackendIsStalled() {
        Runnable block = () ->
                assertThatThrownBy(sell().timeout(ofMillis(50))::block).hasCauseInstanceOf(TimeoutException.class);
        locks.delayRequests(Duration.ofDays(1));
        CompletableFuture<Void> caller =
                CompletableFuture.runAsync(() -> inRequest(block), task -> DaemonThreads.start("caller", task));
        try {
            assertThat(caller).succeedsWithin(Await.SOON);
        } finally {
            locks.reset();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void aCallWithALimitKeepsTheThreadOfItsRequestWithASlowBackend(boolean asOperator) {
        Thread caller = Thread.currentThread();
        Mono<String> call = stock.both(() -> "same=" + caller.equals(Thread.currentThread()));
        locks.delayRequests(Duration.ofDays(1));
        CompletableFuture.delayedExecutor(1500, TimeUnit.MILLISECONDS).execute(locks::reset);
        inRequest(() -> assertThat(asOperator ? call.timeout(Await.SOON).block() : call.block(Await.SOON))
                .isEqualTo("same=true"));
    }

    private void inRequest(Runnable work) {
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
        try {
            work.run();
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallThatIsNotAwaitedLeavesTheThread(boolean transactional) throws Exception {
        Thread caller = Thread.currentThread();
        Mono<String> call = stock.both(() -> "same=" + caller.equals(Thread.currentThread()));
        List<CompletableFuture<String>> outcomes = new ArrayList<>(List.of(new CompletableFuture<>()));
        Runnable start = () -> {
            call.then(call).timeout(Await.SOON).subscribe(outcomes.get(0)::complete);
            outcomes.add(call.toFuture());
        };
        if (transactional) {
            inTransaction(start);
        } else {
            inRequest(start);
        }
        for (CompletableFuture<String> outcome : outcomes) {
            assertThat(Await.get(outcome)).isEqualTo("same=false");
        }
    }

    @Test
    void aCallThatIsNotAwaitedRunsAfterTheCommitOfABlockingCall() throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        inTransaction(() -> {
            stock.blocking(() -> "done");
            sell().subscribe(outcome::complete, outcome::completeExceptionally);
            Await.always(ofMillis(50), "the subscription waits", () -> !outcome.isDone());
        });
        assertThat(Await.get(outcome)).isEqualTo("done");
    }

    @Test
    void observersSeeOneClaimForACallThatHasToWait() {
        AtomicInteger claims = new AtomicInteger();
        Hold elsewhere = locks.holdElsewhere("a");
        locks.locker().addObserver((template, mode) -> {
            claims.incrementAndGet();
            return new ClaimObserver() {};
        });
        inRequest(() -> Flux.merge(sell(), Mono.fromRunnable(elsewhere::close)).blockLast(Await.SOON));
        assertThat(claims).hasValue(1);
    }

    @Test
    void aCancellationFreesTheThreadFromASlowBackend() throws Exception {
        CompletableFuture<Boolean> claimed = new CompletableFuture<>();
        CompletableFuture<ClaimObserver.Outcome> ended = new CompletableFuture<>();
        locks.locker().addObserver((template, mode) -> {
            CompletableFuture<?> _ = claimed.completeAsync(() -> true);
            return new ClaimObserver() {
                @Override
                public void notGranted(Duration waited, Outcome outcome) {
                    ended.complete(outcome);
                }
            };
        });
        locks.delayRequests(Duration.ofDays(1));
        inRequest(() -> sell().takeUntilOther(Mono.fromFuture(claimed)).block(Await.SOON));
        locks.reset();
        assertThat(Await.get(ended)).isEqualTo(ClaimObserver.Outcome.CANCELLED);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aWeakerHoldOfTheTransactionGivesWayToAStrongerCall(boolean update, boolean blocking) {
        inTransaction(() -> {
            (update ? stock.update() : stock.shared()).block(Await.SOON);
            assertThat(blocking ? stock.blocking(() -> "done") : sell().block(Await.SOON))
                    .isEqualTo("done");
            assertThat(locks.isLocked("a")).isTrue();
        });
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    void parallelCallsOfATransactionTakePermitsOfTheirOwn() {
        Sinks.One<String> second = Sinks.one();
        inTransaction(() -> assertThat(
                        Flux.merge(stock.limited(second.asMono()), stock.limited(DONE.doOnNext(second::tryEmitValue)))
                                .blockLast(Await.SOON))
                .isEqualTo("done"));
    }

    @Test
    void aCallThatHasToLeaveTheThreadOfItsTransactionIsReported() {
        BeanWarnings warnings = new BeanWarnings(Stock.class);
        try {
            inTransaction(() -> stock.reported().block());
            assertThat(warnings.all()).noneMatch(warning -> warning.contains("Stock.reported"));
            AutoCloseable elsewhere = locks.holdElsewhere("a");
            Mono<String> release = Mono.fromCallable(() -> {
                elsewhere.close();
                return "released";
            });
            inTransaction(() -> Flux.merge(stock.reported(), release).blockLast(Await.SOON));
            assertThat(warnings.all())
                    .anyMatch(warning -> warning.contains("Stock.reported") && warning.contains("on another thread"));
        } finally {
            warnings.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSubscriptionThatABlockingMethodDoesNotAwaitRunsAfterIt(boolean transactional) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Runnable call = () -> stock.blocking(() -> {
            sell().subscribe(outcome::complete, outcome::completeExceptionally);
            Await.always(ofMillis(50), "the subscription waits", () -> !outcome.isDone());
            return "done";
        });
        if (transactional) {
            inTransaction(call);
        } else {
            call.run();
        }
        assertThat(Await.get(outcome)).isEqualTo("done");
    }

    @Test
    void theTimeoutNamesABlockingCallerThatWaitsForItself() {
        assertThatThrownBy(() -> stock.blocking(() -> "" + stock.impatient().block()))
                .isInstanceOf(LockTimeoutException.class)
                .hasMessageContaining("waits for itself");
        locks.holdElsewhere("a");
        assertThatThrownBy(stock.impatient()::block)
                .isInstanceOf(LockTimeoutException.class)
                .hasMessageNotContaining("waits for itself");
    }

    @Test
    void currentHoldsHasEachHoldOfAReactiveMethod() {
        CurrentHolds current = application.bean(CurrentHolds.class);
        Mono<String> names = stock.both(
                () -> current.get("a").name() + " " + current.get("b").name());
        assertThat(names.block(Await.SOON)).isEqualTo("a b");
        assertThatThrownBy(names.map(afterwards -> current.get("a"))::block).hasMessageContaining("is not inside");
    }
}
