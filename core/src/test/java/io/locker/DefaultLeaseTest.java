package io.locker;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DefaultLeaseTest {
    private static final AcquireOptions UNRENEWED = AcquireOptions.defaults().withoutRenewal();

    @Test
    void theDefaultLeaseIsThirtySeconds() throws InterruptedException {
        assertThat(LockerOptions.defaults().lease()).isEqualTo(ofSeconds(30));
        assertThat(remaining(LockerOptions.defaults(), AcquireOptions.defaults()))
                .isGreaterThan(ofSeconds(4));
    }

    @Test
    void aHoldWithoutRenewalLastsFourSecondsUnlessALeaseIsSet() throws InterruptedException {
        LockerOptions defaults = LockerOptions.defaults().withHolder("test");

        assertThat(remaining(defaults, UNRENEWED)).isLessThanOrEqualTo(ofSeconds(4));
        assertThat(remaining(defaults, UNRENEWED.lease(ofSeconds(30)))).isGreaterThan(ofSeconds(4));
        assertThat(remaining(defaults.withLease(ofSeconds(30)), UNRENEWED)).isGreaterThan(ofSeconds(4));
    }

    @Test
    void onATestClockTheLeaseIsFourSecondsUnlessItIsSet() {
        LockerOptions defaults = LockerOptions.defaults();
        VirtualTime time = new VirtualTime();

        assertThat(defaults.withTime(time).lease()).isEqualTo(ofSeconds(4));
        assertThat(defaults.withLease(ofSeconds(30)).withTime(time).lease()).isEqualTo(ofSeconds(30));
        assertThat(defaults.withTime(time).withLease(ofSeconds(30)).lease()).isEqualTo(ofSeconds(30));
    }

    @Test
    void aCopiedDefaultLeaseRemainsTheDefault() throws InterruptedException {
        LockerOptions from = LockerOptions.defaults();
        LockerOptions copy = from.withLease(from.lease()).withHolder("test");

        assertThat(copy).isEqualTo(from.withHolder("test"));
        assertThat(remaining(copy, UNRENEWED)).isLessThanOrEqualTo(ofSeconds(4));
        assertThat(from.withLease(ofSeconds(9)).withLease(from.lease())).isEqualTo(from);
        assertThat(from.withTime(new VirtualTime()).withLease(from.lease()).lease())
                .isEqualTo(ofSeconds(4));
    }

    private static Duration remaining(LockerOptions client, AcquireOptions options) throws InterruptedException {
        try (Locker locker = Locker.open("memory:" + UUID.randomUUID(), client);
                Hold hold = locker.lock("job").acquire(options)) {
            return hold.remaining();
        }
    }
}
