package io.locker.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockTimeoutException;
import io.locker.internal.store.BatchingStore;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** A call with {@code all} takes and releases its locks as a multi-lock does. */
class LockedBatchTest {
    private static final List<Integer> IDS = IntStream.range(100, 400).boxed().toList();

    private final AtomicInteger writes = new AtomicInteger();
    private final Locker locker =
            Locker.using(countingStore(), LockerOptions.defaults().withRequestTimeout(Await.EVENTUALLY));

    @AutoClose
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    private Stock stock;

    static class Stock {
        @Locked("s/#{#id}")
        public <T> T one(int id, Supplier<T> work) {
            return work.get();
        }

        @Locked("s/#{#id}")
        public <T> Mono<T> oneLater(int id, Mono<T> work) {
            return work;
        }

        @Locked(all = "s/#{#ids}")
        public boolean now(List<Integer> ids, BooleanSupplier work) {
            return work.getAsBoolean();
        }

        @Locked(all = "s/#{#ids}")
        public Mono<Boolean> later(List<Integer> ids, BooleanSupplier work) {
            return Mono.fromSupplier(work::getAsBoolean);
        }

        @Locked(all = "s/#{#ids}")
        public CompletableFuture<Boolean> future(List<Integer> ids, BooleanSupplier work) {
            return CompletableFuture.supplyAsync(work::getAsBoolean);
        }

        @Locked(all = "s/#{#ids}", waitTime = "0s", holdAtLeast = "1h")
        public void lingering(List<Integer> ids) {}

        @Locked(all = "s/#{#ids}", mode = LockMode.SHARED, waitTime = "0s")
        public boolean read(List<Integer> ids, BooleanSupplier work) {
            return work.getAsBoolean();
        }

        @Locked(all = "s/#{#ids}", limit = 3, permits = 2, waitTime = "0s")
        public boolean permits(List<Integer> ids, BooleanSupplier work) {
            return work.getAsBoolean();
        }
    }

    enum Style {
        BLOCKING,
        REACTIVE,
        FUTURE,
        BLOCKING_IN_TRANSACTION,
        REACTIVE_IN_TRANSACTION
    }

    private StoreBackend countingStore() {
        BackendUri address = BackendUri.parse("memory:" + UUID.randomUUID());
        Backend store =
                new MemoryBackendProvider().open(new OpenRequest(address, Await.EVENTUALLY, TimeSource.system()));
        Class<?>[] types = {StoreBackend.class, BatchingStore.class};
        return (StoreBackend) Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, args) -> {
            if (Set.of("writeAll", "compareAndSet", "release").contains(method.getName())) {
                writes.incrementAndGet();
            }
            return method.invoke(store, args);
        });
    }

    @BeforeEach
    void start() {
        context.registerBean(Locker.class, () -> locker);
        context.register(Stock.class, LockerAutoConfiguration.class);
        context.refresh();
        stock = context.getBean(Stock.class);
    }

    private boolean call(Style style, List<Integer> ids, BooleanSupplier work) {
        TransactionTemplate transaction =
                new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        return switch (style) {
            case BLOCKING -> stock.now(ids, work);
            case REACTIVE -> requireNonNull(stock.later(ids, work).block());
            case FUTURE -> stock.future(ids, work).join();
            case BLOCKING_IN_TRANSACTION -> requireNonNull(transaction.execute(status -> stock.now(ids, work)));
            case REACTIVE_IN_TRANSACTION ->
                requireNonNull(
                        transaction.execute(status -> stock.later(ids, work).block()));
        };
    }

    private int lockedCount() {
        return locker.names("s/", "", 1_000).size();
    }

    @ParameterizedTest
    @EnumSource
    void threeHundredLocksTakeAFewWrites(Style style) {
        assertThat(call(style, IDS, () -> lockedCount() == 300)).isTrue();

        Await.until("all locks are free", () -> lockedCount() == 0);
        assertThat(writes).hasValueBetween(3, 30);
    }

    @Test
    void aNestedCallAcquiresOnlyWhatItsCallerLacks() {
        assertThat(stock.one(250, () -> stock.now(IDS, () -> lockedCount() == 300) && lockedCount() == 1))
                .isTrue();
        assertThat(stock.oneLater(250, stock.later(IDS, () -> lockedCount() == 300))
                        .block())
                .isTrue();

        Await.until("all locks are free", () -> lockedCount() == 0);
        assertThat(writes).hasValueLessThan(60);
    }

    @Test
    void aCallThatFailsHasNoMinimumHoldTime() throws Exception {
        try (Hold busy = locker.lock("s/250").acquire()) {
            assertThatThrownBy(() -> stock.lingering(IDS))
                    .isInstanceOfSatisfying(
                            LockTimeoutException.class,
                            timeout -> assertThat(timeout.seen().name()).isEqualTo(busy.name()));
        }

        Await.until("all locks are free", () -> lockedCount() == 0);
    }

    @Test
    void aCancelledSubscriptionLeavesNothingLocked() throws Exception {
        try (Hold busy = locker.lock("s/250").acquire()) {
            Disposable call = stock.later(IDS, busy::isValid).subscribe();
            Await.until("it holds only the smaller names", () -> lockedCount() == 151);

            call.dispose();

            Await.until("only the busy lock is left", () -> lockedCount() == 1);
        }
    }

    @Test
    void eachLockHasTheModeOfTheAnnotation() {
        assertThat(stock.read(
                        IDS,
                        () -> locker.lock("s/399").shared().tryAcquire().isPresent()
                                && locker.lock("s/398").tryAcquire().isEmpty()))
                .isTrue();
    }

    @Test
    void eachSemaphoreGivesThePermitsOfTheAnnotation() {
        assertThat(stock.permits(
                        IDS,
                        () -> locker.semaphore("s/399", 3).tryAcquire(2).isEmpty()
                                && locker.semaphore("s/399", 3).tryAcquire(1).isPresent()))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCKING", "REACTIVE"})
    void aDeadlockWithCallsOutOfOrderIsEnded(Style style) throws Exception {
        List<Integer> ids = List.of(1, 2, 3, 4);
        CompletableFuture<Boolean> holdsLast = new CompletableFuture<>();
        CompletableFuture<Boolean> nested = outcomeOf(() -> stock.one(4, () -> {
            holdsLast.complete(true);
            Await.until("the batch holds the others", () -> lockedCount() == 4);
            return stock.one(2, () -> true);
        }));
        Await.get(holdsLast);
        CompletableFuture<Boolean> batch = outcomeOf(() -> call(style, ids, () -> true));

        assertThat(List.of(Await.get(nested), Await.get(batch))).containsExactlyInAnyOrder(true, false);
    }

    /** Yields false if the call was ended as part of a deadlock. */
    private static CompletableFuture<Boolean> outcomeOf(BooleanSupplier call) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return call.getAsBoolean();
                    } catch (DeadlockException e) {
                        return false;
                    }
                },
                task -> new Thread(task).start());
    }
}
