package io.locker.shedlock;

/** The suite on a store whose clock is the {@code Date} header, so that a minimum hold time ends seconds late. */
abstract class CoarseClockSuite extends ShedLockSuite {
    /** Twice the resolution of two seconds, and the allowance for drift. */
    private static final int LATENESS_MILLIS = 4_400;

    @Override
    protected void doTestShouldLockAtLeastFor(int slackMillis) throws InterruptedException {
        super.doTestShouldLockAtLeastFor(slackMillis + LATENESS_MILLIS);
    }
}
