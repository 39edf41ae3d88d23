package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.memory.VirtualTime;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the requests for which etcd would walk over the deleted keys of all earlier hand-overs. */
class EtcdInboxBoundsTest {
    private final VirtualTime time = new VirtualTime();
    private final EtcdInboxBounds bounds = new EtcdInboxBounds(time);
    private long revision = 1_000;
    private int wholeRanges;

    @Test
    void theInboxOfABusyLockIsReadInFullOnceAMinute() {
        request(List.of(new InboxEntry(EtcdInboxBounds.orderedPrefix(revision), "claim")));
        wholeRanges = 0;

        for (int second = 0; second < 330; second++) {
            time.advance(Duration.ofSeconds(1));
            request(List.of());
        }

        assertThat(wholeRanges).isEqualTo(5);
    }

    @Test
    void theInboxOfALockWithoutWaitersIsAlwaysReadInFull() {
        request(List.of());
        request(List.of());

        assertThat(wholeRanges).isEqualTo(2);
    }

    private void request(List<InboxEntry> inbox) {
        bounds.with(
                "job",
                keys -> {
                    wholeRanges += keys.getRecord().size() == 1 ? 1 : 0;
                    return new LockRecord(++revision, 0, "document", inbox, 0);
                },
                record -> record);
    }
}
