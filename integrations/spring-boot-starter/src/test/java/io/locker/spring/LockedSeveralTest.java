package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.DeadlockException;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Calls that hold several locks or permits. */
class LockedSeveralTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Accounts.class);

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Accounts accounts = application.bean(Accounts.class);

    record Account(int id) {}

    static class Accounts {
        @Locked("a/#{#id}")
        public <T> T one(int id, Callable<T> work) throws Exception {
            return work.call();
        }

        @Locked(
                all = {"a/#{#ids}", "ledger"},
                waitTime = "0s")
        public boolean many(Iterable<?> ids, Supplier<Boolean> work) {
            return work.get();
        }

        @Locked(all = "a/#{#ids}", onBusy = OnBusy.SKIP)
        public Mono<Boolean> later(int[] ids, Supplier<Boolean> work) {
            return Mono.fromSupplier(work);
        }

        @Locked(all = "#{#ids.!['a/' + #this]}")
        public boolean projected(List<Integer> ids, Supplier<Boolean> work) {
            return work.get();
        }

        @Locked(all = "a/#{#ids.size}")
        public boolean bySize(List<Integer> ids, Supplier<Boolean> work) {
            return work.get();
        }

        @Locked(all = "#{'a/' + #accounts.id}")
        public void concatenated(List<Account> accounts) {}

        @Locked(value = "exports", limit = 3, permits = 2, waitTime = "0s")
        public boolean export(Supplier<Boolean> work) {
            return work.get();
        }
    }

    private long lockedCount() {
        return Stream.of("a/1", "a/2", "ledger").filter(locks::isLocked).count();
    }

    @Test
    void aCallTakesAllItsLocksOrNone() {
        assertThat(accounts.many(List.of(2, 1, 2), () -> lockedCount() == 3)).isTrue();
        locks.holdElsewhere("ledger");
        assertThatThrownBy(() -> accounts.many(List.of(1, 2), () -> true)).isInstanceOf(LockTimeoutException.class);
        assertThat(lockedCount()).isOne();
    }

    @Test
    void aProjectionAndAListsOwnPropertyKeepTheirMeaning() {
        assertThat(accounts.projected(List.of(2, 1), () -> lockedCount() == 2)).isTrue();
        assertThat(accounts.bySize(List.of(7, 8), () -> locks.isLocked("a/2"))).isTrue();
    }

    @Test
    void anOperatorCannotJoinThePropertiesOfAllElements() {
        assertThatThrownBy(() -> accounts.concatenated(List.of(new Account(1), new Account(2))))
                .hasMessageContaining("'id' cannot be found");
    }

    @Test
    void aSubscriptionTakesAllItsLocksOrNone() {
        Mono<Boolean> both = accounts.later(new int[] {2, 1}, () -> lockedCount() == 2);
        assertThat(both.block()).isTrue();
        locks.holdElsewhere("a/2");
        assertThat(both.block()).isNull();
        Await.until("the first lock is released", () -> !locks.isLocked("a/1"));
    }

    @Test
    void aCallTakesItsPermitsOnce() throws Exception {
        DistributedSemaphore exports = locks.locker().semaphore("exports", 3);
        try (Hold third = exports.acquire(1)) {
            assertThat(accounts.export(() -> accounts.export(
                            () -> third.isValid() && exports.tryAcquire(1).isEmpty())))
                    .isTrue();
            assertThat(exports.tryAcquire(2)).isPresent();
            assertThatThrownBy(() -> accounts.export(() -> true)).isInstanceOf(LockTimeoutException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void exactlyOneCallOfADeadlockFails(int calls) throws Exception {
        CyclicBarrier allHoldOne = new CyclicBarrier(calls);
        List<Future<String>> outcomes = IntStream.range(0, calls)
                .mapToObj(id -> threads.submit(() -> {
                    try {
                        return accounts.one(id, () -> {
                            allHoldOne.await();
                            return accounts.one((id + 1) % calls, () -> "done");
                        });
                    } catch (DeadlockException e) {
                        return "steps=" + e.cycle().size() + " interrupted=" + Thread.interrupted();
                    }
                }))
                .toList();
        List<String> results = new ArrayList<>();
        for (Future<String> outcome : outcomes) {
            results.add(Await.get(outcome));
        }
        assertThat(results)
                .filteredOn(result -> !result.equals("done"))
                .containsExactly("steps=" + calls + " interrupted=false");
        Await.until("no marker is left", () -> locks.locker().names("", "", 9).isEmpty());
    }

    @Test
    void aLongNestedWaitIsNotADeadlock() throws Exception {
        Hold other = locks.holdElsewhere("a/2");
        Future<String> call = threads.submit(() -> accounts.one(1, () -> accounts.one(2, () -> "done")));
        Await.until(
                "the wait is published",
                () -> !locks.locker().names("a/1/", "", 1).isEmpty());
        Await.always(Duration.ofSeconds(1), "the call waits", () -> !call.isDone());
        other.close();
        assertThat(Await.get(call)).isEqualTo("done");
    }

    @Test
    void anIterableYieldsALockPerElementUnlessItIsAPath() {
        Iterable<Integer> ids = () -> List.of(1, 2).iterator();
        assertThat(accounts.many(ids, () -> lockedCount() == 3)).isTrue();
        assertThat(accounts.many(Path.of("1", "2"), () -> lockedCount() == 1)).isTrue();
    }
}
