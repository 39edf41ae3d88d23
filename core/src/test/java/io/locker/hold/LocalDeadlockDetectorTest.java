package io.locker.hold;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DeadlockException;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.api.Release;
import io.locker.api.Ticket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Circles of waiting in one client of a store, which does not look for them itself. Tickets wait without a thread. */
@Timeout(180)
class LocalDeadlockDetectorTest {
    private static final AcquireOptions ONE = AcquireOptions.defaults().actor("one");
    private static final AcquireOptions TWO = AcquireOptions.defaults().actor("two");
    private static final AcquireOptions THREE = AcquireOptions.defaults().actor("three");
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(5));

    private final Locker locker = Locker.open("memory:", PATIENT);

    @AfterEach
    void close() {
        locker.close();
    }

    private static void isCircle(ThrowingCallable waiting, String... steps) {
        assertThatThrownBy(waiting).isInstanceOfSatisfying(DeadlockException.class, deadlock -> {
            assertThat(deadlock.cycle()).containsExactly(steps);
            assertThat(deadlock.retryIsSafe()).isTrue();
        });
    }

    private void isNoCircle(String name, AcquireOptions options) {
        assertThatThrownBy(() -> locker.lock(name).acquire(options.waitAtMost(Duration.ofMillis(20))))
                .isInstanceOf(LockTimeoutException.class);
    }

    @Test
    void aClaimThatWouldDeadlockIsShownTheCycle() throws Exception {
        Hold a = locker.lock("a").acquire(ONE);
        locker.lock("b").acquire(TWO);
        locker.lock("c").acquire(THREE);
        locker.lock("c").takeTicket(TWO);
        Ticket last = locker.lock("a").takeTicket(THREE);

        isCircle(() -> locker.lock("b").acquire(ONE), "one waits for b", "two waits for c", "three waits for a");

        assertThat(locker.lock("b").inspect().waiters()).isEmpty();
        a.release();
        assertThat(last.await().isValid()).isTrue();
    }

    @Test
    void anActorThatWaitsForItselfIsADeadlock() throws Exception {
        Hold hold = locker.lock("a").acquire(ONE);

        isCircle(() -> locker.lock("a").acquire(ONE), "one waits for a");
        assertThat(locker.lock("a").tryAcquire(ONE)).isEmpty();

        hold.release();
        locker.lock("a").acquire(ONE).release();
    }

    @Test
    void withdrawnAndReleasedClaimsAreInNoCycle() throws Exception {
        Hold a = locker.lock("a").acquire(ONE);
        Hold b = locker.lock("b").acquire(TWO);
        locker.lock("a").takeTicket(TWO).cancel();
        isNoCircle("b", ONE);
        Ticket waits = locker.lock("a").takeTicket(TWO);
        isCircle(() -> locker.lock("b").acquire(ONE), "one waits for b", "two waits for a");

        b.release();

        locker.lock("b").acquire(ONE).release();
        a.release();
        waits.await().release();
    }

    @Test
    void aGrantThatIsCancelledBeforeItsDeliveryIsInNoCycle() throws Exception {
        Hold gate = locker.lock("gate").acquire();
        CompletableFuture<Boolean> occupied = new CompletableFuture<>();
        CompletableFuture<Boolean> resume = new CompletableFuture<>();
        CompletableFuture<?> _ = locker.lock("gate").acquireAsync().thenRun(() -> {
            occupied.complete(true); // the callback thread now delivers no grant
            resume.join();
        });
        gate.release();
        occupied.join();
        try {
            locker.lock("a").takeTicket(ONE).cancel();

            assertThat(locker.lock("a").acquire(ONE).isValid()).isTrue();
        } finally {
            resume.complete(true);
        }
    }

    /** The callback thread also ends such a grant, and a log looks for cycles itself. */
    @Test
    @Tag("ci")
    void aCancellationThatRacesWithTheDeliveryLeavesNoCycleOnALog() throws Exception {
        try (Locker log = Locker.open("memory-log:", PATIENT)) {
            for (int round = 0; round < 20_000; round++) {
                log.lock("a").takeTicket(ONE).cancel();

                assertThat(log.lock("a").acquire(ONE).release()).isEqualTo(Release.RELEASED);
            }
        }
    }

    @Test
    void compatibleClaimsAndThoseWithoutAnActorAreInNoCycle() throws Exception {
        locker.lock("a").shared().acquire(ONE);
        locker.lock("a").update().acquire(THREE);
        locker.lock("b").acquire(TWO);
        locker.lock("a").update().takeTicket(TWO); // waits for the third one, beside whom the first one reads
        locker.semaphore("s", 1).acquire(1, TWO);
        locker.lock("nameless").acquire();

        isNoCircle("b", ONE);
        isNoCircle("nameless", ONE);
        assertThatThrownBy(() -> locker.semaphore("s", 1)
                        .acquire(1, within(Duration.ofMillis(20)).actor("one")))
                .isInstanceOf(LockTimeoutException.class);
    }

    @Test
    void aWaitingUpgradeCanCompleteACycle() throws Exception {
        Hold update = locker.lock("a").update().acquire(ONE);
        Hold reader = locker.lock("a").shared().acquire(TWO);
        Hold b = locker.lock("b").acquire(ONE);
        Ticket waits = locker.lock("b").takeTicket(TWO);

        isCircle(update::upgrade, "one waits for a", "two waits for b");

        assertThat(update.isValid()).isTrue();
        b.release();
        waits.await().release();
        reader.release();
        Hold exclusive = update.upgrade();
        isCircle(() -> locker.lock("a").acquire(ONE), "one waits for a");
        exclusive.release();
    }
}
