package io.locker.versioned;

import io.locker.internal.failure.Backoff;
import io.locker.spi.TimeSource;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides when this client writes a lock that others write too. A write succeeds only if no other falls between its
 * read and itself, so clients that lose back off, and one that keeps losing {@linkplain Knock knocks}.
 *
 * <p>The state outlasts a call, because the client plans a refused swap anew. It affects only timing, so threads may
 * race for it. On a test's clock, on which no pause would end, this class does nothing.
 */
final class Contention {
    /** For this long after another client's write, a lock counts as contended. */
    private static final long MEMORY = 1_000_000_000L;

    private static final long MAX_PAUSE = 250_000_000L;
    private static final long KNOCK_AFTER = 500_000_000L;
    private static final int KNOCK_AFTER_LOSSES = 4;
    private static final long LISTEN_INTERVAL = 200_000_000L;

    /** A client that always wins sees no rival, so it also listens after this many writes in quick succession. */
    private static final int LISTEN_AFTER_WRITES = 16;

    /** What a write does for the other clients of its lock. */
    enum Purpose {
        /** It adds a claim. Once such writes stop, the lock becomes quiet. */
        CLAIM,
        /** It gives the lock, or a result, to a waiting client. */
        HAND_OVER,
        /** It changes the document in another way, as when a waiter's time is up. */
        REVISION,
        /** It posts the end of a claim, which lets nobody in. */
        NOTICE
    }

    private final TimeSource time;
    private final Latency latency;
    private final Knock knock;
    private final AtomicInteger losses = new AtomicInteger();
    private final AtomicInteger writesSinceListening = new AtomicInteger();
    private volatile long losingSince;
    private volatile int lossesOfLastRevision;
    private volatile long seenAt;
    private volatile long rivalAt;
    private volatile long listenedAt;

    Contention(StoreClient client, Knock knock) {
        time = client.time();
        latency = client.latency();
        this.knock = knock;
        seenAt = time.nanos() - MEMORY;
        rivalAt = seenAt;
        listenedAt = seenAt;
    }

    /** Records a read, and whether it showed another client's write. */
    void saw(boolean changed) {
        seenAt = time.nanos();
        if (changed) {
            rivalAt = seenAt;
        }
    }

    /** Begins a change, and returns whether it should read the lock rather than trust the cache. */
    boolean begin(Purpose purpose, Deadline deadline) {
        long unseen = time.nanos() - seenAt;
        if (unseen > Math.max(MEMORY, 2 * latency.attempt())) {
            writesSinceListening.set(0);
        }
        if (unseen > LISTEN_INTERVAL) {
            losses.set(0);
        }
        if (!time.followsRealTime() || !hasRival() || latency.hasSlowReads()) {
            return false;
        }
        if (purpose == Purpose.CLAIM && losses.get() == 0 && lossesOfLastRevision > 0) {
            // Waiters that leave and return at once would keep the hand-overs from being written.
            pause(purpose, lossesOfLastRevision, deadline);
            lossesOfLastRevision = 0;
        }
        return giveWay(purpose, deadline) || time.nanos() - seenAt > latency.attempt() / 4;
    }

    private boolean hasRival() {
        return time.nanos() - rivalAt < MEMORY;
    }

    /** Stands back if it is time to listen and another client knocks. Returns whether one did. */
    boolean giveWay(Purpose purpose, Deadline deadline) {
        boolean disturbs =
                (purpose == Purpose.CLAIM && hasRival()) || writesSinceListening.get() >= LISTEN_AFTER_WRITES;
        boolean isDue = time.nanos() - listenedAt >= Math.max(LISTEN_INTERVAL, 2 * latency.attempt());
        return disturbs && isDue && time.followsRealTime() && !knock.isOwn() && listen(deadline);
    }

    private boolean listen(Deadline deadline) {
        boolean stoodBack = latency.spareTime(deadline) > 0 && knock.standBack(deadline);
        listenedAt = time.nanos();
        writesSinceListening.set(0);
        return stoodBack;
    }

    /** Prepares the next attempt after a refused write, or throws if the call has no time for one. */
    void lost(Purpose purpose, Deadline deadline) {
        int lost = losses.incrementAndGet();
        if (lost == 1) {
            losingSince = time.nanos();
        }
        if ((lost == 1 && !hasRival()) || !time.followsRealTime()) {
            deadline.backOff(0);
        } else if (knock.isOwn()) {
            // The others have not listened yet, or are of a version that never does.
            deadline.backOff(new Backoff(latency.attempt() / 16, MAX_PAUSE).delay(lost - KNOCK_AFTER_LOSSES));
        } else if (lost >= KNOCK_AFTER_LOSSES && time.nanos() - losingSince >= KNOCK_AFTER) {
            deadline.backOff(0);
            if (!knock.place(deadline) && !listen(deadline) && latency.spareTime(deadline) <= 0) {
                deadline.backOff(latency.rest());
            }
        } else {
            pause(purpose, lost, deadline);
            boolean unused = giveWay(purpose, deadline);
        }
    }

    /**
     * The lock is idle while a hand-over pauses, and may be while a leaving waiter does, whereas a new claim would only
     * join the queue.
     */
    private void pause(Purpose purpose, int lost, Deadline deadline) {
        long attempt = latency.attempt();
        long longest = switch (purpose) {
            case HAND_OVER -> lost == 1 ? 0 : attempt / 4;
            case REVISION -> new Backoff(attempt, 4 * attempt).delay(lost);
            case NOTICE -> new Backoff(4 * attempt, MAX_PAUSE).delay(lost);
            case CLAIM -> new Backoff(16 * attempt, MAX_PAUSE).delay(lost);
        };
        deadline.backOff(Math.min(longest, MAX_PAUSE));
    }

    /** Records a successful write. */
    void won(Purpose purpose, Deadline deadline) {
        seenAt = time.nanos();
        writesSinceListening.incrementAndGet();
        int lost = losses.getAndSet(0);
        lossesOfLastRevision = purpose == Purpose.REVISION ? lost : 0;
        knock.remove(deadline);
    }

    /** Removes a knock whose write the client no longer needs. */
    void stopKnocking(Deadline deadline) {
        knock.remove(deadline);
    }
}
