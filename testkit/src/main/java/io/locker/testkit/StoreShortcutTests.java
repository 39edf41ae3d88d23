package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a store may do in a cheaper way has the same result as the plain way. */
abstract class StoreShortcutTests extends StoreContractPart {
    @Test
    void aReleaseRemovesOnlyTheExpectedRevisionAndLeavesTheInbox() {
        long old = write(store(), NAME, "old").revision();
        long present = write(store(), NAME, "present").revision();
        store().post(NAME, List.of("request"), Set.of());

        SwapResult refused = store().release(new UncontendedRelease(NAME, old, "session", "old"));
        SwapResult applied = store().release(new UncontendedRelease(NAME, present, "session", "present"));

        assertThat(refused.applied()).isFalse();
        assertThat(refused.record().document()).isEqualTo("present");
        assertThat(applied.applied()).isTrue();
        assertThat(requests(applied.record())).containsExactly("request");
        assertThat(store().read(NAME).document()).isNull();
        assertThat(write(store(), NAME, "next").revision()).isGreaterThan(present);
    }

    @Test
    void severalRecordsAreReadInTheOrderAskedFor() {
        LockName posted = new LockName("posted");
        write(store(), NAME, "document");
        store().post(posted, List.of("one", "two"), Set.of());

        List<LockRecord> records = store().readAll(List.of(posted, new LockName("absent"), NAME));

        assertThat(records).hasSize(3);
        assertThat(requests(records.getFirst())).containsExactly("one", "two");
        assertThat(records.get(1).isEmpty()).isTrue();
        assertThat(records.get(2).document()).isEqualTo("document");
        assertThat(store().readAll(List.of())).isEmpty();
    }

    /** Each client knows an older queue than the store has, and may exchange only the difference. */
    @Test
    void aQueueArrivesUnchangedWhoeverHasJoinedOrLeftIt() {
        assumeTrue(store().capabilities().maxDocument() > 10_000, "The store does not support long queues.");
        List<StoreBackend> clients = List.of(store(), anotherClient());
        List<Integer> queue = new ArrayList<>(IntStream.range(100, 130).boxed().toList());
        long revision = 0;
        for (int step = 0; step < 24; step++) {
            queue.remove(List.of(0, 0, 15, 29).get(step % 4).intValue());
            queue.add(130 + step);
            String document = queue.stream()
                    .map(id -> "wait s/" + id + " holder=Zoë🔒%20\\\n")
                    .collect(Collectors.joining("", "hold ä/" + step + "\n", "value 🔑" + step + "\n"));
            StoreBackend reader = clients.get(1 - step / 5 % 2);
            long before = revision;
            SwapResult written = swap(clients.get(step / 5 % 2), NAME, before, document);
            revision = written.record().revision();

            LockRecord seen = switch (step % 3) {
                case 0 -> reader.read(NAME);
                case 1 -> reader.post(NAME, List.of("request"), Set.of());
                default -> swap(reader, NAME, before, document + "stale\n").record();
            };

            assertThat(written.record().document()).isEqualTo(document);
            assertThat(seen.document()).as("step %d", step).isEqualTo(document);
            assertThat(reader.read(NAME).document()).isEqualTo(document);
        }
        clear(store(), NAME);
        assertThat(clients.get(1).read(NAME).isEmpty()).isTrue();
    }
}
