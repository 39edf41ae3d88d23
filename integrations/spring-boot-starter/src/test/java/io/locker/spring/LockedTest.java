package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.test.TestLocker;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LockedTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Orders.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Orders orders = application.bean(Orders.class);

    interface Reading {
        @Locked(value = "orders/#{#p0}", mode = LockMode.SHARED)
        <T> T read(int id, Supplier<T> work);
    }

    static class Orders implements Reading {
        @Locked(value = "${kind:orders}/#{#id}", waitTime = "${patience:10ms}")
        public <T> T change(@Nullable Object id, Supplier<T> work) {
            return work.get();
        }

        @Override
        public <T> T read(int id, Supplier<T> work) {
            return work.get();
        }

        @Locked(value = "orders/1", onBusy = OnBusy.SKIP, holdAtLeast = "1h", maxHold = "2h")
        public Optional<Hold> skip(@Nullable Hold hold, @Nullable FencingToken token) {
            return Optional.ofNullable(hold)
                    .filter(given ->
                            given.token().equals(token) && given.remaining().toHours() < 2);
        }

        @Locked(value = "orders/#{#id}", onBusy = OnBusy.FALLBACK, fallback = "tryLater")
        public String ship(long id) {
            return "Order " + id + " is shipped.";
        }

        String tryLater(long id) {
            return "Somebody else works on order " + id + ".";
        }
    }

    @Test
    void holdsTheNamedLockUntilTheMethodEnds() {
        assertThat(orders.change(1, () -> locks.isLocked("orders/1"))).isTrue();
        assertThatThrownBy(() -> orders.change(1, () -> Integer.parseInt("x")))
                .isInstanceOf(NumberFormatException.class);
        assertThat(locks.isLocked("orders/1")).isFalse();
    }

    @Test
    void aBusyLockThrowsSkipsOrFallsBack() {
        locks.holdElsewhere("orders/1");
        assertThatThrownBy(() -> orders.change(1, () -> 0)).isInstanceOf(LockTimeoutException.class);
        assertThat(orders.skip(null, null)).isEmpty();
        assertThat(orders.ship(1)).startsWith("Somebody");
        assertThat(orders.ship(2)).endsWith("shipped.");
    }

    @Test
    void aBackendThatIsDownIsNotTakenForBusy() {
        locks.refuseRequests();
        assertThatThrownBy(() -> orders.ship(1)).isInstanceOf(BackendUnavailableException.class);
    }

    @Test
    void theMethodGetsAHoldWithItsTimesAndToken() {
        assertThat(orders.skip(null, null)).isPresent();
        assertThat(locks.isLocked("orders/1")).isTrue();
    }

    @Test
    void aLockLostExceptionCarriesTheMethodsResult() {
        assertThatThrownBy(() -> orders.change(1, () -> {
                    locks.breakLock("orders/1");
                    assertThatThrownBy(() -> orders.ship(1))
                            .isInstanceOfSatisfying(
                                    LockLostException.class,
                                    lost -> assertThat(lost.result()).isNull());
                    return "done";
                }))
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.result()).isEqualTo("done"));
    }

    @Test
    void aNestedCallSharesTheHoldUnlessItNeedsMore() {
        CurrentHolds holds = application.bean(CurrentHolds.class);
        assertThat(orders.change(
                        1, () -> orders.read(1, () -> holds.get("orders/1")).isValid()))
                .isTrue();
        assertThatThrownBy(() -> orders.read(1, () -> orders.ship(1))).hasMessageContaining("weaker mode");
        assertThatThrownBy(() -> holds.get("orders/1")).hasMessageContaining("not inside a @Locked method");
    }

    @Test
    void argumentsAreNotEvaluatedAndMustHaveAUsableText() {
        assertThat(orders.change("#{1+1}", () -> locks.isLocked("orders/#{1+1}")))
                .isTrue();
        assertThat(orders.change(
                        "\n", () -> locks.isLocked(LockName.encode("orders/\n").value())))
                .isTrue();
        assertThatThrownBy(() -> orders.change(null, () -> 0)).hasMessageContainingAll("is null", "give a default");
        assertThatThrownBy(() -> orders.change(new byte[1], () -> 0)).hasMessageContaining("no toString()");
    }

    @Test
    void anInterruptCancelsTheCallAndStaysSet() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> orders.ship(1)).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
