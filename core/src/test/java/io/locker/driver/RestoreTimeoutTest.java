package io.locker.driver;

import static io.locker.driver.ObservedStore.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.internal.store.RevisionCatchUp;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A wait that a restore with lower tokens has prevented reports that restore, and not a holder. */
class RestoreTimeoutTest {
    private static final Duration WAIT = Duration.ofMinutes(5);

    private final VirtualTime time = new VirtualTime();
    private final ObservedStore store = new ObservedStore(time);
    private final Locker waiter = open("waiter");
    private final Locker other = open("other");

    private Locker open(String holder) {
        return Locker.using(
                store.backend(),
                LockerOptions.defaults()
                        .withTime(time)
                        .withKeptLocks(false)
                        .withHolder(holder)
                        .withLease(Duration.ofDays(1))
                        .withRequestTimeout(Duration.ofMinutes(10)));
    }

    /** Closing could wait for a clock that no longer advances. */
    @AfterEach
    void abandon() {
        waiter.abandon();
        other.abandon();
    }

    @Test
    @SuppressWarnings("try") // the holds only have to exist
    void aHolderIsNamedOnlyIfItsTokenIsHighEnough() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            waiter.lock("job").acquire().close();
        }
        store.restartEmpty();
        assertThatThrownBy(() -> waiter.lock("job").tryAcquire()).isInstanceOf(BackendUnavailableException.class);
        await(() -> store.delegate.names("", "", 10).isEmpty());

        try (Hold _ = other.lock("job").acquire()) {
            assertThat(failureAtLimit(queue()))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("tokens have decreased")
                    .hasMessageNotContaining("other");
            await(() -> other.lock("job").inspect().waiters().isEmpty());
        }
        // Time has passed, and this store's revisions are at least its time.
        try (Hold _ = other.lock("job").acquire()) {
            assertThat(failureAtLimit(queue()))
                    .isInstanceOf(LockTimeoutException.class)
                    .hasMessageContaining("holder=other");
        }
    }

    @Test
    void aRestoredHolderThatCannotBeRemovedIsNotNamed() throws InterruptedException {
        Hold restored = other.lock("job").acquire();
        CompletableFuture<Hold> waiting = queue();
        long revision = restored.token().value() / FencingToken.STEP;
        RevisionCatchUp revisions = new RevisionCatchUp("test", "Raise the revision.", time);
        revisions.observe(0, revision + 2_000_000);
        revisions.observe(revisions.highest(), revision);
        AtomicInteger refusals = new AtomicInteger();
        store.beforeCall = method -> {
            if (method.equals("compareAndSet")) {
                refusals.incrementAndGet();
                revisions.catchUp(time.nanos(), () -> revision);
            }
        };

        other.abandon();
        store.delegate.sessions().close(restored.session());
        // Only its second write shows that the client has received the first refusal.
        advanceUntil(() -> refusals.get() >= 2);

        assertThat(failureAtLimit(waiting))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("would repeat fencing tokens");
    }

    private CompletableFuture<Hold> queue() {
        CompletableFuture<Hold> waiting = waiter.lock("job").acquireAsync(AcquireOptions.within(WAIT));
        await(() -> !other.lock("job").inspect().waiters().isEmpty());
        return waiting;
    }

    private Throwable failureAtLimit(CompletableFuture<Hold> waiting) {
        time.advance(WAIT);
        advanceUntil(waiting::isDone);
        return Objects.requireNonNull(catchThrowable(waiting::join).getCause());
    }

    private void advanceUntil(BooleanSupplier condition) {
        await(() -> {
            time.advance(Duration.ofMillis(20));
            return condition.getAsBoolean();
        });
    }
}
