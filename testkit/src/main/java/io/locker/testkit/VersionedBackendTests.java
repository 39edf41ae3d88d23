package io.locker.testkit;

import static io.locker.testkit.StoreContractPart.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.versioned.VersionedBackend;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the backend on a versioned store needs from all operations together. */
abstract class VersionedBackendTests extends VersionedStoreContractPart {
    /** Far beyond the time of day, which would otherwise make revisions rise despite a wrong floor. */
    private static final long HIGH_FLOOR = 1L << 52;

    @Test
    void revisionsRiseIfTheCreationOfAKeyIsDelayed() {
        write("f", null, "locker 1 0 " + HIGH_FLOOR + " 0");
        AtomicLong overtaking = new AtomicLong();
        VersionedStore delayed = new ForwardingVersionedStore(anotherClient()) {
            @Override
            public Optional<String> put(Put put, Duration timeout) {
                delay(put);
                return super.put(put, timeout);
            }

            @Override
            public List<Result> writeAll(List<Write> writes, Duration timeout) {
                delay(writes.getFirst().put());
                return super.writeAll(writes, timeout);
            }

            private void delay(Put put) {
                if (put.key().startsWith("l") && overtaking.get() == 0) {
                    overtaking.set(createAndDeleteLock());
                }
            }
        };

        try (StoreBackend late = VersionedBackend.open(delayed, REQUEST)) {
            long revision =
                    StoreContractPart.swap(late, NAME, 0, "late").record().revision();

            assertThat(overtaking.get()).isGreaterThan(HIGH_FLOOR);
            assertThat(revision).as("the revision after the deleted ones").isGreaterThan(overtaking.get());
        }
    }

    /** Returns the last revision of the deleted key. */
    private long createAndDeleteLock() {
        long revision;
        try (StoreBackend early = VersionedBackend.open(anotherClient(), REQUEST)) {
            revision = StoreContractPart.write(early, NAME, "early").revision();
            StoreContractPart.clear(early, NAME);
        }
        assertThat(store().list("l", "", 1, TIMEOUT)).isEmpty();
        return revision;
    }

    @Test
    void aBatchAgreesWithSingleReads() {
        assumeTrue(store().minBatch() <= VersionedStore.MAX_BATCH, "The store reads no batches.");
        write("l1", write("l1", null, "old"), "new");
        write("l2", null, "other");
        write("l1unwanted", null, "unwanted");
        Set<String> keys = IntStream.range(0, VersionedStore.MAX_BATCH)
                .mapToObj(i -> "l" + i)
                .collect(Collectors.toSet());

        Map<String, Optional<VersionedStore.Item>> batch = store().getAll(keys, TIMEOUT);

        assertThat(batch.keySet()).isNotEmpty().isSubsetOf(keys);
        batch.forEach((key, item) ->
                assertThat(item).isEqualTo(key.matches("l[12]") ? store().get(key, TIMEOUT) : Optional.empty()));
    }

    @Test
    void theSharedChecksPassAndLeaveNothing() {
        Checkup checkup = new Checkup(Clock.systemUTC());

        VersionedBackend.examine(store(), REQUEST, checkup);

        assertThat(checkup.isSetUp()).isFalse();
        assertThat(checkup.results())
                .filteredOn(result -> result.status() == Checkup.Status.FINDING)
                .allMatch(result -> result.check() == Check.CLOCK, "a difference from this machine's clock");
        assertThat(checkup.results()).extracting(Checkup.Result::check).contains(Check.RIGHTS, Check.EXCLUSION);
        assertThat(store().list("s", "", 1, TIMEOUT)).isEmpty();
        assertThat(valueOf("f")).isEmpty();
    }
}
