package io.locker.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LockChangesTest {

    private static LockInfo lock(Optional<AttachedValue> value) {
        return new LockInfo(new LockName("a"), 0, List.of(), List.of(), value);
    }

    @Test
    void aLockThatBecameIdleAfterItWasListedIsToldOnce() {
        LockInfo inUse = lock(Optional.of(new AttachedValue("text", Duration.ZERO)));
        LockInfo idle = lock(Optional.empty());
        LockChanges changes = new LockChanges();

        assertThat(changes.since(Map.of("a", inUse))).containsExactly(inUse);
        assertThat(changes.since(Map.of("a", idle))).containsExactly(idle);
        assertThat(changes.since(Map.of())).isEmpty();
    }
}
