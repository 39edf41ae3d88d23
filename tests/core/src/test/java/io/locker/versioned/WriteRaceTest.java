package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code locker doctor} learns from concurrent writes. */
@Timeout(120)
final class WriteRaceTest {
    private static final int SERIAL_WRITES = 7;
    private static final int WRITERS = 8;

    private final MemoryVersionedServer server = new MemoryVersionedServer(TimeSource.system());

    private Result exclusion(VersionedStore store) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        VersionedBackend.examine(
                store, new OpenRequest(BackendUri.parse("test://host"), Await.SOON, TimeSource.system()), checkup);
        assertThat(server.items()).isEmpty();
        return checkup.results().stream()
                .filter(result -> result.check() == Check.EXCLUSION)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anAtomicServerIsSoundWithTheNumberOfRaces() {
        Result result = exclusion(server.connect(TimeSource.system()));

        assertThat(result.status()).isEqualTo(Status.SOUND);
        assertThat(result.detail()).containsPattern("races=[1-9][0-9]* writers=8");
    }

    @ParameterizedTest
    @CsvSource({"0,creations of", "1,updates of", "2,updates or deletes of"})
    void aServerThatChecksAndWritesInTwoStepsIsFound(int race, String writes) {
        Result result = exclusion(new TwoSteps(race));

        assertThat(result.status()).isEqualTo(Status.FINDING);
        assertThat(result.detail()).contains("accepted 8 of 8 concurrent " + writes);
    }

    @Test
    void racesWithFailedRequestsAreNotChecked() {
        AtomicInteger puts = new AtomicInteger();
        VersionedStore throttling = new ForwardingVersionedStore(server.connect(TimeSource.system())) {
            @Override
            public Optional<String> put(Put put, Duration timeout) {
                Optional<String> version = super.put(put, timeout);
                if (puts.incrementAndGet() > SERIAL_WRITES && version.isEmpty()) {
                    throw new BackendUnavailableException("Slow down.", null);
                }
                return version;
            }
        };

        assertThat(exclusion(throttling).status()).isEqualTo(Status.NOT_CHECKED);
    }

    /** A server that, in one race, checks the conditions of all writers before it writes. */
    private final class TwoSteps extends ForwardingVersionedStore {
        private final AtomicInteger writes = new AtomicInteger();
        private final Phaser checked = new Phaser(WRITERS);
        private final int race;

        TwoSteps(int race) {
            super(server.connect(TimeSource.system()));
            this.race = race;
        }

        private boolean passesEarlyCheck(String key, @Nullable String version) {
            if (Math.floorDiv(writes.getAndIncrement() - SERIAL_WRITES, WRITERS) != race) {
                return false;
            }
            boolean passes =
                    Objects.equals(get(key, Await.SOON).map(Item::version).orElse(null), version);
            checked.arriveAndAwaitAdvance();
            return passes;
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            boolean passes = passesEarlyCheck(put.key(), put.expectedVersion());
            return super.put(put, timeout).or(() -> passes ? Optional.of("overwritten") : Optional.empty());
        }

        @Override
        public boolean delete(String key, String version, Duration timeout) {
            boolean passes = passesEarlyCheck(key, version);
            return super.delete(key, version, timeout) || passes;
        }
    }
}
