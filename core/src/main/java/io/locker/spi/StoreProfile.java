package io.locker.spi;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The limitations of a store that a client must allow for. Instances are immutable. */
public final class StoreProfile {
    /** A store with an exact clock or none, with cheap requests, and without a limit on the size of a record. */
    public static final StoreProfile DEFAULT =
            new StoreProfile(Duration.ZERO, Duration.ZERO, Integer.MAX_VALUE, null, EnumSet.noneOf(Trait.class));

    private enum Trait {
        CONFLICTING_POSTS,
        LATE_WAKE_UPS
    }

    private final Duration clockUncertainty;
    private final Duration quietPollInterval;
    private final int maxRecordBytes;
    private final @Nullable LongSupplier latestTime;
    private final Set<Trait> traits;

    private StoreProfile(
            Duration clockUncertainty,
            Duration quietPollInterval,
            int maxRecordBytes,
            @Nullable LongSupplier latestTime,
            Set<Trait> traits) {
        this.traits = traits;
        this.latestTime = latestTime;
        this.clockUncertainty = Objects.requireNonNull(clockUncertainty, "clockUncertainty");
        this.quietPollInterval = Objects.requireNonNull(quietPollInterval, "quietPollInterval");
        this.maxRecordBytes = maxRecordBytes;
        if (clockUncertainty.isNegative() || quietPollInterval.isNegative() || maxRecordBytes <= 0) {
            throw new IllegalArgumentException("The durations must not be negative, and the size must be positive."
                    + " clockUncertainty=" + clockUncertainty + " quietPollInterval=" + quietPollInterval
                    + " maxRecordBytes=" + maxRecordBytes);
        }
    }

    /**
     * Returns how far {@link LockRecord#now} can be behind the store's clock, and {@link LockRecord#writtenAt} ahead of
     * it. The client adds this to minimum hold times and to the lifetimes of values, so that neither ends early, unless
     * the store measures its {@link #latestTime}.
     *
     * @return the uncertainty; zero for an exact clock
     */
    public Duration clockUncertainty() {
        return clockUncertainty;
    }

    /**
     * Returns the interval to which the first waiter's polls slow down while a lock does not change. The waiters behind
     * it slow down to four times this interval.
     *
     * @return the interval; zero if polls stay at {@link Capabilities#lookAgain}
     */
    public Duration quietPollInterval() {
        return quietPollInterval;
    }

    /**
     * Returns the maximum size of a lock's document and inbox together. The client refuses claims and values that would
     * fill more than half of it, which leaves room for every release.
     *
     * @return the size in bytes of UTF-8
     */
    public int maxRecordBytes() {
        return maxRecordBytes;
    }

    /**
     * Returns a copy with another {@link #clockUncertainty}.
     *
     * @param uncertainty the uncertainty; not negative
     * @return the copy
     */
    public StoreProfile withClockUncertainty(Duration uncertainty) {
        return new StoreProfile(uncertainty, quietPollInterval, maxRecordBytes, latestTime, traits);
    }

    /**
     * Returns a copy with another {@link #quietPollInterval}.
     *
     * @param interval the interval; not negative
     * @return the copy
     */
    public StoreProfile withQuietPollInterval(Duration interval) {
        return new StoreProfile(clockUncertainty, interval, maxRecordBytes, latestTime, traits);
    }

    /**
     * Returns a copy with another {@link #maxRecordBytes}.
     *
     * @param bytes the size; positive
     * @return the copy
     */
    public StoreProfile withMaxRecordBytes(int bytes) {
        return new StoreProfile(clockUncertainty, quietPollInterval, bytes, latestTime, traits);
    }

    /**
     * Returns a time that the store's clock has not passed yet. The client asks after each response with a record, and
     * counts minimum hold times and the lifetimes of values from the result. This method does not block.
     *
     * @return the time in microseconds, as in {@link LockRecord#now}; empty if the store does not measure it
     */
    public OptionalLong latestTime() {
        return latestTime == null ? OptionalLong.empty() : OptionalLong.of(latestTime.getAsLong());
    }

    /**
     * Returns a copy with a source of the {@link #latestTime}.
     *
     * @param micros the source; thread-safe, and neither blocks nor throws
     * @return the copy
     */
    public StoreProfile withLatestTime(LongSupplier micros) {
        return new StoreProfile(
                clockUncertainty, quietPollInterval, maxRecordBytes, Objects.requireNonNull(micros, "micros"), traits);
    }

    /**
     * Returns whether a post conflicts with all other writes of its lock, as a swap does. A waiter whose time is up
     * then leaves the queue with a swap, and keeps a grant that came first. The client also fits its polls to the speed
     * of the queue.
     *
     * @return false for a store that appends to an inbox without a condition
     */
    public boolean hasConflictingPosts() {
        return traits.contains(Trait.CONFLICTING_POSTS);
    }

    /**
     * Returns a copy that {@linkplain #hasConflictingPosts has conflicting posts}.
     *
     * @return the copy
     */
    public StoreProfile withConflictingPosts() {
        return with(Trait.CONFLICTING_POSTS);
    }

    /**
     * Returns whether wake-ups usually take longer than a poll. The client then polls as it does without
     * {@link Capability#PUSH}.
     *
     * @return false for a store whose wake-ups are prompt, or that has none
     */
    public boolean hasLateWakeUps() {
        return traits.contains(Trait.LATE_WAKE_UPS);
    }

    /**
     * Returns a copy that {@linkplain #hasLateWakeUps has late wake-ups}.
     *
     * @return the copy
     */
    public StoreProfile withLateWakeUps() {
        return with(Trait.LATE_WAKE_UPS);
    }

    private StoreProfile with(Trait trait) {
        Set<Trait> more = EnumSet.of(trait);
        more.addAll(traits);
        return new StoreProfile(clockUncertainty, quietPollInterval, maxRecordBytes, latestTime, more);
    }

    @Override
    public String toString() {
        return "StoreProfile[clockUncertainty=" + clockUncertainty + " quietPollInterval=" + quietPollInterval
                + " maxRecordBytes=" + maxRecordBytes + "]";
    }
}
