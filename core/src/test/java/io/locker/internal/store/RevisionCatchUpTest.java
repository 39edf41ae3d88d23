package io.locker.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.TimeSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RevisionCatchUpTest {
    private final RevisionCatchUp revisions = new RevisionCatchUp("store", "Raise it.", TimeSource.system());
    private final AtomicLong store = new AtomicLong(10);

    private void catchUp(int hours) {
        revisions.catchUp(TimeSource.system().nanos() + TimeUnit.HOURS.toNanos(hours), store::incrementAndGet);
    }

    private void fallFrom(long revision) {
        revisions.observe(0, revision);
        revisions.observe(revisions.highest(), store.get());
    }

    @Test
    void anOutOfOrderResponseCausesNoWrite() {
        revisions.observe(5, 10);
        revisions.observe(5, 7);

        catchUp(1);

        assertThat(store).hasValue(10);
    }

    @Test
    void theNextCallContinuesAfterADeadlineAndTheWritesEndAtTheTarget() {
        fallFrom(500);

        assertThatThrownBy(() -> catchUp(0)).hasMessageContainingAll("try again", "revision=11 needed=600");
        catchUp(1);
        catchUp(1);

        assertThat(store).hasValue(600);
    }

    @Test
    void aLargeGapFailsUntilAnOperatorHasClosedIt() {
        fallFrom(1L << 32);

        assertThatThrownBy(() -> catchUp(1)).hasMessageContaining("Raise it.");
        assertThat(store).hasValue(11);

        store.set(2L << 32);
        catchUp(1);
        assertThat(store).hasValue((2L << 32) + 1);
    }
}
