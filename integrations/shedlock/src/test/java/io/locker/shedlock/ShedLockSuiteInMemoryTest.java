package io.locker.shedlock;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The suite on a virtual clock. Its three tests that sleep by themselves are replaced, or run only on stores. */
class ShedLockSuiteInMemoryTest extends ShedLockSuite {
    private final VirtualTime time = new VirtualTime();

    @AutoClose
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withTime(time).withLease(ofDays(1)));

    @Override
    Locker locker() {
        return locker;
    }

    @Override
    protected void sleepFor(Duration duration) {
        time.advance(duration);
    }

    @Override
    protected void doTestTimeout(Duration lockAtMostFor) {
        assertThat(getLockProvider().lock(lockConfig(LOCK_NAME1, lockAtMostFor, Duration.ZERO)))
                .isPresent();
        assertEndsAfter(lockAtMostFor);
    }

    @Override
    protected void doTestShouldLockAtLeastFor(int slackMillis) {
        getLockProvider()
                .lock(lockConfig(LOCK_NAME1, ofHours(1), ofMinutes(1)))
                .orElseThrow()
                .unlock();
        assertEndsAfter(ofMinutes(1));
    }

    private void assertEndsAfter(Duration duration) {
        time.advance(duration.minusMillis(1));
        assertLocked(LOCK_NAME1);
        time.advance(ofMillis(1));
        assertUnlocked(LOCK_NAME1);
    }

    /** Without the annotation, this is no test here: it needs a clock that runs. */
    @Override
    public void fuzzTestShouldPass() {}

    @Test
    void takesAnyNameAndAnyTime() {
        LockConfiguration job = lockConfig(" job\n".repeat(100), ofDays(100_000), Duration.ZERO);
        assertThat(getLockProvider().lock(job)).isPresent();
        assertThat(getLockProvider().lock(job)).isEmpty();
        assertThat(getLockProvider().lock(lockConfig("short", Duration.ZERO, Duration.ZERO)))
                .isPresent();
    }
}
