package io.locker.cli.demo;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** How fast people are, so that others can follow. What comes of an act does not depend on it. */
final class Pace {
    private static final int BAG = 400;
    private static final int LONGEST_WAIT = 60;

    private volatile boolean hurried;
    private volatile CountDownLatch atTheDoor = new CountDownLatch(0);

    void begin(Act act) {
        hurried = act == Act.NO_LOCK;
        atTheDoor = new CountDownLatch(hurried ? act.people().size() : 0);
    }

    /** The locker is open. Without a lock, the first time all have it open at once, however late one of them comes. */
    void whileOpen() throws InterruptedException {
        atTheDoor.countDown();
        atTheDoor.await(LONGEST_WAIT, TimeUnit.SECONDS);
        TimeUnit.MILLISECONDS.sleep(hurried ? between(70, 170) : BAG);
    }

    /** The locker is closed, and somebody turns to the next bag. */
    void afterWriting() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(hurried ? between(50, 350) : BAG / 10);
    }

    private static int between(int least, int most) {
        return ThreadLocalRandom.current().nextInt(least, most);
    }
}
