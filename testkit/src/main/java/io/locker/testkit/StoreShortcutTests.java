package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.util.List;
import java.util.Set;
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
        assertThat(requests(records.get(0))).containsExactly("one", "two");
        assertThat(records.get(1).isEmpty()).isTrue();
        assertThat(records.get(2).document()).isEqualTo("document");
        assertThat(store().readAll(List.of())).isEmpty();
    }
}
