package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Calls inside the work of a subscription. */
class ReactiveNestingTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Stock.class);

    @AutoClose
    private final BeanWarnings warnings = new BeanWarnings(Stock.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Stock stock = application.bean(Stock.class);

    static class Stock {
        @Locked("a")
        public Mono<String> exclusive(Mono<String> work) {
            return work;
        }

        @Locked("b")
        public Mono<String> other(Mono<String> work) {
            return work;
        }

        @Locked(value = "a", mode = LockMode.SHARED)
        public Mono<String> shared(Mono<String> work) {
            return work;
        }

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        public Mono<String> unlessBusy(Mono<String> work) {
            return work;
        }

        @Locked(value = "s", limit = 1)
        public Mono<String> permit(Mono<String> work) {
            return work;
        }

        @Locked("a")
        public Mono<String> token(@Nullable FencingToken token, Mono<String> next) {
            return next.map(rest -> token + " " + rest);
        }
    }

    @Test
    void aNestedCallHasTheSameTokenAlsoBehindAnotherLock() {
        String tokens = stock.token(null, stock.other(stock.token(null, Mono.just("end"))))
                .block(Await.SOON);
        assertThat(tokens).matches("(\\S+) \\1 end");
        assertThat(locks.isLocked("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "deeper", "semaphore"})
    void parallelBranchesTakeTurns(String kind) {
        Overlaps overlaps = new Overlaps();
        UnaryOperator<Mono<String>> locked = kind.equals("semaphore") ? stock::permit : stock::exclusive;
        Mono<String> one = locked.apply(overlaps.work());
        Mono<String> branch =
                kind.equals("deeper") ? locked.apply(Flux.merge(one, one).last()) : one;
        locked.apply(Flux.range(0, 8).flatMap(each -> branch).last()).block(Await.SOON);
        assertThat(overlaps.most()).isEqualTo(1);
    }

    @Test
    void readersShareATurnAndAWriterWaitsForThem() throws Exception {
        Sinks.One<String> reading = Sinks.one();
        AtomicBoolean written = new AtomicBoolean();
        Mono<String> reader = stock.shared(reading.asMono());
        Mono<String> writer = stock.exclusive(Mono.fromSupplier(() -> "" + written.getAndSet(true)));
        CompletableFuture<String> outcome =
                stock.exclusive(Flux.merge(reader, reader, writer).last()).toFuture();
        Await.until("both read", () -> reading.currentSubscriberCount() == 2);
        assertThat(written).isFalse();
        reading.tryEmitValue("read");
        Await.get(outcome);
        assertThat(written).isTrue();
    }

    @Test
    void aBranchThatMustNotWaitIsSkippedOnlyBesideAnother() {
        Sinks.One<String> first = Sinks.one();
        Mono<String> second = stock.unlessBusy(Mono.just("second")).doOnTerminate(() -> first.tryEmitValue("first"));
        Flux<String> all =
                Flux.merge(stock.exclusive(first.asMono()), second).concatWith(stock.unlessBusy(Mono.just("third")));
        assertThat(stock.exclusive(all.collect(Collectors.joining(" "))).block(Await.SOON))
                .isEqualTo("first third");
    }

    @Test
    void aNestedCallThatNeedsAStrongerModeFailsAtOnce() {
        assertThatThrownBy(
                        () -> stock.shared(stock.exclusive(Mono.just("never"))).block(Await.SOON))
                .hasMessageContaining("weaker mode");
    }

    @Test
    void aCallWithTheContextOfAnEndedOneNeedsItsOwnHold() {
        AtomicReference<ContextView> escaped = new AtomicReference<>(Context.empty());
        stock.exclusive(Mono.deferContextual(context -> Mono.just("" + escaped.getAndSet(context))))
                .block(Await.SOON);
        locks.holdElsewhere("a");
        assertThat(stock.unlessBusy(Mono.just("ran"))
                        .contextWrite(Objects.requireNonNull(escaped.get()))
                        .block(Await.SOON))
                .isNull();
    }

    @Test
    void aNestedCallThatNobodyAwaitsKeepsOnlyTheLockThatItShares() {
        Sinks.One<String> background = Sinks.one();
        Mono<String> start = Mono.deferContextual(context -> {
            stock.exclusive(background.asMono()).contextWrite(context).subscribe();
            return Mono.just("started");
        });
        stock.other(stock.exclusive(start)).block(Await.SOON);
        Await.until("the other lock is free", () -> !locks.isLocked("b"));
        assertThat(locks.isLocked("a")).isTrue();
        background.tryEmitValue("done");
        Await.until("the release", () -> !locks.isLocked("a"));
    }

    @Test
    void aCancellationOutsideOfATransactionIsReportedOnce() {
        stock.exclusive(Mono.just("done")).block(Await.SOON);
        assertThatThrownBy(stock.exclusive(Mono.error(new ArithmeticException()))::block)
                .isInstanceOf(ArithmeticException.class);
        assertThat(warnings.all()).isEmpty();
        for (int i = 0; i < 2; i++) {
            Sinks.One<String> work = Sinks.one();
            Disposable subscription = stock.exclusive(work.asMono()).subscribe();
            Await.until("the work has begun", () -> work.currentSubscriberCount() > 0);
            subscription.dispose();
        }
        assertThat(warnings.all()).singleElement().asString().contains("was cancelled", "in a transaction");
    }
}
