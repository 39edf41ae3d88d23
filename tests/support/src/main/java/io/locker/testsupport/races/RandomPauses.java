package io.locker.testsupport.races;

import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/** Varies the order of threads on an ordinary JVM, by pausing some of those that use the clock. */
public final class RandomPauses implements Interleaver {
    private final Random random;
    private volatile boolean racing;

    /** Creates the pauses of one race. The operating system has a say too, so a seed does not determine the order. */
    public RandomPauses(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** These ticks take at least 80 seconds, and longer on a machine that stalls. */
    @Override
    public int maxTicks() {
        return 400;
    }

    @Override
    public void setRacing(boolean racing) {
        this.racing = racing;
    }

    @Override
    public void onClockAccess() {
        if (racing && random.nextInt(16) == 0) {
            LockSupport.parkNanos(random.nextInt(2_000_000));
        }
    }
}
