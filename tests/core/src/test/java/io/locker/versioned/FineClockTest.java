package io.locker.versioned;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.spi.ServerClock;
import io.locker.spi.VersionedStore;
import io.locker.testkit.ForwardingVersionedStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Minimum hold times on a server whose clock has milliseconds, and takes a request of its own. */
final class FineClockTest {
    private static final Duration MINIMUM = Duration.ofSeconds(2);
    private static final AcquireOptions AT_LEAST = AcquireOptions.defaults().holdAtLeast(MINIMUM);

    private final VersionedScene scene = new VersionedScene();
    private final AtomicInteger readings = new AtomicInteger();

    /** Connects a client whose requests for the time take so long to reach the server, and to come back. */
    private VersionedStore connect(int outMillis, int backMillis) {
        ServerClock clock = new ServerClock(scene.time, ofMillis(1));
        return new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<ServerClock> clock() {
                return Optional.of(clock);
            }

            @Override
            public void readClock(Duration timeout) {
                readings.incrementAndGet();
                Instant now = Instant.ofEpochSecond(1_800_000_000, clock.nanos());
                clock.observe(
                        now.minusMillis(backMillis).truncatedTo(ChronoUnit.MILLIS),
                        clock.nanos() - ofMillis((long) outMillis + backMillis).toNanos());
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "0, 0, 450", "0, 0, 2900", "0, 0, 4900", "5, 5, 0", "400, 0, 0", "0, 400, 0", "0, 900, 3000"
    })
    void aMinimumHoldTimeEndsAtMostARoundTripLateAndNeverEarly(int out, int back, int idleMillis)
            throws InterruptedException {
        try (Locker holder = scene.locker(connect(out, back));
                Locker next = scene.locker(connect(0, 0))) {
            scene.time.advance(ofMillis(idleMillis));
            holder.lock("job").acquire(AT_LEAST).close();
            assertThat(next.lock("job").tryAcquire()).isEmpty();

            scene.time.advance(MINIMUM.minusMillis(1));
            try (Locker fresh = scene.locker(connect(0, 0))) {
                assertThat(fresh.lock("job").tryAcquire()).as("before the end").isEmpty();
            }
            scene.time.advance(ofMillis(out + 25L));

            assertThat(next.lock("job").inspect().isFree()).as("after the end").isTrue();
            assertThat(next.lock("job").tryAcquire()).isPresent();
        }
    }

    @Test
    void aReadEarlyInAMinimumHoldTimeDoesNotQueryTheClock() throws InterruptedException {
        try (Locker locker = scene.locker(connect(0, 0))) {
            locker.lock("job").acquire(AT_LEAST).close();
            int before = readings.get();

            scene.time.advance(MINIMUM.dividedBy(2));

            assertThat(locker.lock("job").inspect().isFree()).isFalse();
            assertThat(readings).hasValue(before);
        }
    }
}
