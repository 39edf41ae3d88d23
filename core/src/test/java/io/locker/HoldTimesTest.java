package io.locker;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The longest and the least time of a hold, when it is extended and when its client closes. */
class HoldTimesTest {
    private static final AcquireOptions ONE_MINUTE = AcquireOptions.defaults().maxHold(ofMinutes(1));

    private final VirtualTime time = new VirtualTime();
    private final LockerOptions options =
            LockerOptions.defaults().withTime(time).withLease(ofDays(1));

    @AutoClose
    private final Locker locker = Locker.open("memory:", options);

    private final DistributedLock lock = locker.lock("job");

    @Test
    void anExtendedHoldEndsAtItsNewTime() throws Exception {
        Hold hold = lock.acquire(ONE_MINUTE);
        time.advance(ofSeconds(50));
        hold.extend(ofMinutes(1), Duration.ZERO);
        time.advance(ofSeconds(59));
        assertThat(hold.remaining()).isEqualTo(ofSeconds(1));
        time.advance(ofSeconds(1));
        assertThat(hold.lost().get().reason()).isEqualTo(Loss.Reason.EXPIRED);
        assertThatThrownBy(() -> hold.extend(ofMinutes(1), Duration.ZERO)).isInstanceOf(LockLostException.class);
    }

    @Test
    void aShortenedHoldWarnsBeforeItsNewEnd() throws Exception {
        try (Hold hold = lock.acquire()) {
            CountDownLatch warned = new CountDownLatch(1);
            hold.onDanger(ofSeconds(10), warned::countDown);
            hold.extend(ofMinutes(1), Duration.ZERO);
            time.advance(ofSeconds(50));
            warned.await();
        }
    }

    @Test
    void timesThatContradictEachOtherChangeNothing() throws Exception {
        try (Hold hold = lock.acquire(ONE_MINUTE)) {
            assertThatThrownBy(() -> hold.extend(ofSeconds(1), ofSeconds(2)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(hold.remaining()).isEqualTo(ofMinutes(1));
        }
    }

    @Test
    void theMinimumHoldTimeAppliesLongAfterTheLastRead() throws Exception {
        Hold hold = lock.acquire(AcquireOptions.defaults().holdAtLeast(ofSeconds(30)));
        time.advance(ofSeconds(20));
        hold.release();

        time.advance(ofSeconds(9));
        assertThat(lock.tryAcquire()).isEmpty();
        time.advance(ofSeconds(2));
        assertThat(lock.inspect().isFree()).isTrue();
    }

    @Test
    void theLifeOfAValueCountsFromWhenItIsAttached() throws Exception {
        try (Hold hold = lock.acquire()) {
            time.advance(ofSeconds(20));
            hold.attach("done", ofSeconds(10));
        }

        time.advance(ofSeconds(9));
        assertThat(lock.inspect().value()).isPresent();
    }

    @Test
    void theMinimumHoldTimeOutlastsACloseDuringTheRelease() throws Exception {
        String address = "memory:" + UUID.randomUUID();
        try (Locker other = Locker.open(address, options)) {
            try (Locker first = Locker.open(address, options)) {
                Hold hold =
                        first.lock("least").acquire(AcquireOptions.defaults().holdAtLeast(ofHours(1)));
                var _ = hold.releaseAsync();
            }

            assertThat(other.lock("least").tryAcquire()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:"})
    void theMinimumHoldTimeOutlastsTheClient(String scheme) throws Exception {
        String address = scheme + UUID.randomUUID();
        LockerOptions patient = LockerOptions.defaults().withLease(ofDays(1)).withRequestTimeout(ofMinutes(5));
        try (Locker first = Locker.open(address, patient)) {
            first.lock("least").acquire(AcquireOptions.defaults().holdAtLeast(ofHours(1)));
            first.lock("extended").acquire().extend(ofHours(1), ofHours(1));
            first.lock("plain").acquire();
        }
        try (Locker second = Locker.open(address, patient)) {
            second.lock("plain").acquire().close();
            assertThat(second.lock("least").tryAcquire()).isEmpty();
            assertThat(second.lock("extended").tryAcquire()).isEmpty();
        }
    }
}
