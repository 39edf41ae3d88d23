package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.memory.MemoryLog;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The backend checks the token of a break, even if the lock changes hands after the client has inspected it. */
final class BreakByTokenTest {
    private static final LockerOptions OPTIONS = LockerOptions.defaults()
            .withLease(Duration.ofMinutes(5))
            .withRequestTimeout(Duration.ofMinutes(1))
            .withKeptLocks(false);

    private final AtomicReference<Hold> current = new AtomicReference<>();
    private final AtomicBoolean changedHands = new AtomicBoolean();

    @Test
    void onlyTheHoldWithTheTokenIsBrokenOnAStore() {
        ObservedStore store = new ObservedStore(TimeSource.system());
        try (Locker holder = Locker.open(store.address, OPTIONS);
                Locker admin = Locker.using(store.backend(), OPTIONS)) {
            store.beforeCall = method -> changeHandsOnceIf(method.equals("open"), holder);
            assertOnlyTheNamedHoldIsBroken(holder, admin);
        }
    }

    @Test
    void onlyTheHoldWithTheTokenIsBrokenOnALog() {
        MemoryLog log = new MemoryLog(TimeSource.system());
        LogBackend backend = log.open();
        try (Locker holder = Locker.using(log.open(), OPTIONS);
                Locker admin = Locker.using(
                        (LogBackend) Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {LogBackend.class},
                                (proxy, method, arguments) -> {
                                    changeHandsOnceIf(
                                            method.getName().equals("append")
                                                    && arguments[0].toString().contains("stuck"),
                                            holder);
                                    return method.invoke(backend, arguments);
                                }),
                        OPTIONS)) {
            assertOnlyTheNamedHoldIsBroken(holder, admin);
        }
    }

    private void changeHandsOnceIf(boolean condition, Locker holder) {
        if (condition && !changedHands.getAndSet(true)) {
            current().release();
            current.set(holder.lock("a").tryAcquire().orElseThrow());
        }
    }

    private Hold current() {
        return Objects.requireNonNull(current.get());
    }

    private void assertOnlyTheNamedHoldIsBroken(Locker holder, Locker admin) {
        current.set(holder.lock("a").tryAcquire().orElseThrow());

        assertThat(admin.lock("a").breakHolds("stuck", current().token())).isEmpty();

        assertThat(changedHands).isTrue();
        assertThat(admin.lock("a").breakHolds("stuck", current().token())).isPresent();
        assertThat(current().release()).isEqualTo(Release.ALREADY_LOST);
    }
}
