package io.locker.shedlock;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import net.javacrumbs.shedlock.test.support.FuzzTester;
import org.junit.jupiter.api.Test;

/** The suite on a store whose clock is the {@code Date} header, so that a minimum hold time ends seconds late. */
abstract class CoarseClockSuite extends ShedLockSuite {
    /** Twice the resolution of two seconds, and the allowance for drift. */
    private static final int LATENESS_MILLIS = 4_400;

    @Override
    protected void doTestShouldLockAtLeastFor(int slackMillis) throws InterruptedException {
        super.doTestShouldLockAtLeastFor(slackMillis + LATENESS_MILLIS);
    }

    /** The jobs outlast their minimum of 5 ms, which would otherwise keep the lock for seconds after each run. */
    @Test
    @Override
    public void fuzzTestShouldPass() throws ExecutionException, InterruptedException {
        new FuzzTester(getLockProvider(), Duration.ofMillis(10), Duration.ofMinutes(5), 20).doFuzzTest();
    }
}
