package io.locker.cli.doctor;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Ticket;
import io.locker.spi.Capability;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Takes a scratch lock, passes it from one client to another, and measures both. No duration is a finding. */
final class LockTrial {
    private static final int ROUNDS = 5;
    private static final AcquireOptions OPTIONS =
            AcquireOptions.within(Duration.ofSeconds(30)).purpose("locker doctor");

    private final String name;
    private final Checkup checkup;

    LockTrial(String name, Checkup checkup) {
        this.name = name;
        this.checkup = checkup;
        checkup.claim(Question.LOCK_NOW);
        checkup.notExamined(Question.LOCK_NOW, "The trial had two clients and small requests; no load was tried.");
    }

    void measureAcquire(Locker client) throws InterruptedException {
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            Hold hold = client.lock(name).acquire(OPTIONS);
            nanos[round] = System.nanoTime() - start;
            hold.release();
        }
        checkup.sound(Check.ACQUIRE, "A client took a free lock." + fields(nanos));
    }

    /** Measures from the start of the release until the other client has the lock. */
    void measureHandOver(Locker first, Locker second) throws InterruptedException {
        DistributedLock awaited = second.lock(name);
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            try (Hold earlier = first.lock(name).acquire(OPTIONS)) {
                if (!excludes(earlier, awaited)) {
                    return;
                }
                // Without a queue, a waiter can only try again after the release.
                try (Ticket ticket = second.capabilities().has(Capability.FIFO) ? awaited.takeTicket(OPTIONS) : null) {
                    long start = System.nanoTime();
                    earlier.release();
                    try (Hold later = ticket == null ? awaited.acquire(OPTIONS) : ticket.await()) {
                        nanos[round] = System.nanoTime() - start;
                        if (!hasGreaterToken(later, earlier)) {
                            return;
                        }
                    }
                }
            }
        }
        checkup.sound(Check.HAND_OVER, "A second client got the lock after its release." + fields(nanos));
    }

    private boolean excludes(Hold held, DistributedLock other) {
        Optional<Hold> second = other.tryAcquire();
        second.ifPresent(Hold::close);
        if (second.isPresent()) {
            held.check(); // A hold that was lost meanwhile proves nothing.
            checkup.about(Question.ONE_STORE)
                    .finding(
                            Check.HAND_OVER,
                            "Two clients held the lock at once. name=" + name,
                            Guarantee.LINEARIZABLE,
                            "Make sure that the address leads all clients to the same primary, and not to independent"
                                    + " servers.");
        }
        return second.isEmpty();
    }

    private boolean hasGreaterToken(Hold later, Hold earlier) {
        boolean isGreater = later.token().compareTo(earlier.token()) > 0;
        if (!isGreater) {
            checkup.finding(
                    Check.HAND_OVER,
                    "The later holder's token is not greater than the earlier holder's. earlier=" + earlier.token()
                            + " later=" + later.token(),
                    Guarantee.TOKENS_INCREASE,
                    "Follow the post-restore steps in the backend's documentation.");
        }
        return isGreater;
    }

    private static String fields(long[] nanos) {
        Arrays.sort(nanos);
        return String.format(Locale.ROOT, " median=%.1fms rounds=%d", nanos[nanos.length / 2] / 1e6, nanos.length);
    }
}
