package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LockChangesTest {

    private static LockStatus lock(Optional<AttachedValue> value) {
        return new LockStatus(new LockInfo(new LockName("a"), 0, List.of(), List.of(), value, false, false), Map.of());
    }

    @Test
    void aLockThatBecameIdleAfterListingIsReportedOnce() {
        LockStatus inUse = lock(Optional.of(new AttachedValue("text", Duration.ZERO)));
        LockStatus idle = lock(Optional.empty());
        LockChanges changes = new LockChanges();

        assertThat(changes.since(List.of(inUse))).containsExactly(inUse);
        assertThat(changes.since(List.of(idle))).containsExactly(idle);
        assertThat(changes.since(List.of())).isEmpty();
    }
}
