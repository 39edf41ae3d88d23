package io.locker.server.raft.node;

import io.locker.spi.TimeSource;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Lengthens a node's election timeout while other nodes respond slowly to its heartbeats and votes.
 *
 * <p>With a fixed timeout, an overloaded cluster loses each leader at the next stall, and serves no client between the
 * elections. Only a response that arrives counts, so a node that is dead or cut off lengthens nothing.
 *
 * <p>A candidate waits for votes longer still, if disks are slow: it writes its own vote, and then each voter writes
 * the term and its vote. That wait delays no detection of a failed leader, so its limit is much higher.
 *
 * <p>For 30 s after a slow response, the timeout is three times that round trip, and at most four times the configured
 * value.
 *
 * <p>SOFAJRaft discards a heartbeat's response after half of the timeout, and a leader without responses steps down. A
 * timeout that is always long would delay every failover. The price of adapting is that a leader that is cut off just
 * after a slow response keeps its clients waiting for longer. No grant and no read relies on the timeout.
 */
public final class AdaptiveElectionTimeout {
    /** A leader's heartbeats follow one another, so its last confirmed one is up to two round trips old. */
    private static final int ROUND_TRIPS = 3;

    private static final int MAX_FACTOR = 4;
    private static final int MAX_VOTE_FACTOR = 60;

    /** The three writes of an election, and one in reserve. */
    private static final int VOTE_WRITES = 4;

    private static final long MEMORY = TimeUnit.SECONDS.toNanos(30);

    private final IntSupplier configuredMillis;
    private final TimeSource time;
    private final AtomicReference<Extension> extension = new AtomicReference<>(new Extension(0, 0));
    private final AtomicReference<Extension> voteExtension = new AtomicReference<>(new Extension(0, 0));
    private volatile OptionalLong writingSince = OptionalLong.empty();

    /** An addition to the timeout, and the time of the response that called for it. */
    private record Extension(int millis, long since) {
        int millisAt(long now) {
            return now - since < MEMORY ? millis : 0;
        }
    }

    public AdaptiveElectionTimeout(IntSupplier configuredMillis, TimeSource time) {
        this.configuredMillis = configuredMillis;
        this.time = time;
    }

    /** Returns a task to run when the response to a request that is sent now arrives. */
    public Runnable startRoundTrip() {
        long sentAt = time.nanos();
        return () -> extend(extension, ROUND_TRIPS * millisSince(sentAt), maxMillis());
    }

    /** As {@link #startRoundTrip}, for a request that makes the other node write its vote. */
    public Runnable startVote() {
        long sentAt = time.nanos();
        Runnable roundTrip = startRoundTrip();
        return () -> {
            roundTrip.run();
            extend(voteExtension, 2 * millisSince(sentAt), maxVoteMillis());
        };
    }

    /** Runs a write of this node's term or vote, and returns its result. Only one thread at a time may call. */
    public boolean timeVoteWrite(BooleanSupplier write) {
        long start = time.nanos();
        writingSince = OptionalLong.of(start);
        try {
            return write.getAsBoolean();
        } finally {
            // A voter's own timeout runs during the write, and must leave the winner time for its first heartbeat.
            extend(extension, 2 * millisSince(start), maxMillis());
            allowForWrite(start);
            writingSince = OptionalLong.empty();
        }
    }

    private void allowForWrite(long start) {
        extend(voteExtension, VOTE_WRITES * millisSince(start), maxVoteMillis());
    }

    private long millisSince(long start) {
        return TimeUnit.NANOSECONDS.toMillis(time.nanos() - start);
    }

    private void extend(AtomicReference<Extension> target, long neededMillis, int limit) {
        long now = time.nanos();
        int extra = (int) Math.min(neededMillis, limit) - configuredMillis.getAsInt();
        if (extra > 0) {
            target.updateAndGet(last -> extra >= last.millisAt(now) ? new Extension(extra, now) : last);
        }
    }

    /** Returns how much longer than configured a candidate waits for votes. */
    public int extraVoteMillis() {
        writingSince.ifPresent(this::allowForWrite);
        return Objects.requireNonNull(voteExtension.get()).millisAt(time.nanos());
    }

    /** Returns the longest that a candidate waits for votes. */
    public int maxVoteMillis() {
        return (int) Math.min((long) MAX_VOTE_FACTOR * configuredMillis.getAsInt(), Integer.MAX_VALUE);
    }

    /** Returns how much longer than configured the timeout is now. */
    public int extraMillis() {
        return Objects.requireNonNull(extension.get()).millisAt(time.nanos());
    }

    /** Returns the longest that the timeout can become. */
    public int maxMillis() {
        return (int) Math.min((long) MAX_FACTOR * configuredMillis.getAsInt(), Integer.MAX_VALUE);
    }
}
