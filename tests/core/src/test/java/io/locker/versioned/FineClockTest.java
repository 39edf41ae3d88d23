package io.locker.versioned;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.ServerClock;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private final AtomicBoolean clockFailsOnce = new AtomicBoolean();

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
                if (clockFailsOnce.getAndSet(false)) {
                    throw new BackendUnavailableException("The server did not report its time.", null);
                }
                Instant now = Instant.ofEpochSecond(1_800_000_000, clock.nanos());
                clock.observe(
                        now.minusMillis(backMillis).truncatedTo(ChronoUnit.MILLIS),
                        clock.nanos() - ofMillis((long) outMillis + backMillis).toNanos());
            }
        };
    }

    /** A new session reads the clock, which would hide the age of the last reading. */
    private static void openSession(Locker locker) throws InterruptedException {
        locker.lock("first").acquire().close();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "0, 0, 450", "0, 0, 2900", "0, 0, 4900", "5, 5, 0", "400, 0, 0", "0, 400, 0", "0, 900, 3000"
    })
    void aMinimumHoldTimeEndsAtMostARoundTripLateAndNeverEarly(int out, int back, int idleMillis)
            throws InterruptedException {
        try (Locker holder = scene.locker(connect(out, back));
                Locker next = scene.locker(connect(0, 0))) {
            openSession(holder);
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

    @Test
    void anOccasionalCallerDoesNotQueryTheClock() throws InterruptedException {
        try (Locker locker = scene.locker(connect(0, 0))) {
            openSession(locker);
            int before = readings.get();

            scene.time.advance(Duration.ofSeconds(2));
            Hold hold = locker.lock("second").acquire();
            scene.time.advance(Duration.ofSeconds(2));
            hold.close();

            assertThat(readings).hasValue(before);
        }
    }

    @Test
    void aMinimumHoldTimeFromAnExtensionIsAsPrecise() throws InterruptedException {
        try (Locker holder = scene.locker(connect(0, 0));
                Locker next = scene.locker(connect(0, 0))) {
            openSession(holder);
            scene.time.advance(Duration.ofSeconds(4));
            try (Hold hold = holder.lock("job").acquire()) {
                hold.extend(Duration.ofMinutes(1), MINIMUM);
            }

            scene.time.advance(MINIMUM.minusMillis(1));
            assertThat(next.lock("job").tryAcquire()).as("before the end").isEmpty();
            scene.time.advance(ofMillis(25));
            assertThat(next.lock("job").tryAcquire()).as("after the end").isPresent();
        }
    }

    @Test
    void aFirstTrySeesThatAMinimumHoldTimeHasJustEnded() throws InterruptedException {
        try (Locker holder = scene.locker(connect(0, 0));
                Locker next = scene.locker(connect(0, 0))) {
            holder.lock("job").acquire(AT_LEAST).close();

            scene.time.advance(MINIMUM.plusMillis(25));

            assertThat(next.lock("job").tryAcquire()).isPresent();
        }
    }

    @Test
    void theNextHolderSeesTheAgeOfAValuePrecisely() throws InterruptedException {
        try (Locker locker = scene.locker(connect(0, 0))) {
            openSession(locker);
            scene.time.advance(Duration.ofSeconds(4));
            try (Hold hold = locker.lock("job").acquire()) {
                hold.attach("done", Duration.ofHours(1));
            }

            scene.time.advance(Duration.ofSeconds(4));

            try (Hold hold = locker.lock("job").acquire()) {
                assertThat(hold.attached().orElseThrow().age()).isBetween(ofMillis(3_975), Duration.ofSeconds(4));
            }
        }
    }

    @Test
    void aReleaseWhoseQueryOfTheClockFailsIsRepeated() throws InterruptedException {
        try (Locker holder = scene.locker(connect(0, 0));
                Locker next = scene.locker(connect(0, 0))) {
            Hold hold = holder.lock("job").acquire(AcquireOptions.defaults().holdAtLeast(Duration.ofMinutes(10)));
            scene.time.advance(Duration.ofSeconds(1));
            clockFailsOnce.set(true);

            CompletableFuture<Void> release =
                    CompletableFuture.runAsync(hold::close, task -> DaemonThreads.start("holder", task));
            Await.until("the query has failed", () -> !clockFailsOnce.get());
            Await.until("the release has ended", () -> {
                scene.time.advance(ofMillis(5));
                return release.isDone();
            });

            assertThat(next.lock("job").tryAcquire()).as("before the end").isEmpty();
            scene.time.advance(Duration.ofMinutes(10));
            assertThat(next.lock("job").inspect().isFree()).as("after the end").isTrue();
        }
    }
}
