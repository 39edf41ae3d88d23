package io.locker.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A snapshot of the schedule of a {@link DistributedJob}: its next tick, its missed ticks and its pause.
 *
 * <p>A tick is missed if it was announced, and has not started after an hour or by the following tick. Ticks that fall
 * into a run or a pause are not missed, and a tick that starts after all no longer counts.
 *
 * <p>Nor is a tick missed if an instance ran it through Locker's provider for ShedLock, if a job of ShedLock or
 * {@code holdAtLeast} kept the lock taken at its time, or if it belonged to a schedule that a deploy has replaced. A
 * job with a fixed rate or delay has no ticks, and so no misses. It can still become overdue.
 *
 * <p>The count can be too low. While all instances are down, it includes at most 32 of the ticks that they miss. When
 * an instance starts again with the same schedule, it adds the others, up to 100,000. A caller of {@code runOnceFor}
 * announces only the next tick, so several missed ticks in a row count as one.
 *
 * @param nextTick the earliest announced tick that may still start
 * @param missedCount the number of missed ticks since the job was first announced
 * @param missedTicks up to ten of the latest missed ticks, the newest first
 * @param pause the pause, if the job is paused
 */
public record JobScheduleInfo(
        Optional<Instant> nextTick, long missedCount, List<MissedTick> missedTicks, Optional<Pause> pause) {

    /**
     * Creates a snapshot with a copy of the list.
     *
     * @param nextTick the earliest announced tick that may still start
     * @param missedCount the number of missed ticks
     * @param missedTicks the latest missed ticks, the newest first
     * @param pause the pause, if the job is paused
     */
    public JobScheduleInfo {
        Objects.requireNonNull(nextTick, "nextTick");
        missedTicks = List.copyOf(Objects.requireNonNull(missedTicks, "missedTicks"));
        Objects.requireNonNull(pause, "pause");
    }

    /**
     * A tick that did not start.
     *
     * @param tick the time for which the run was scheduled
     * @param age how long the tick has counted as missed, by the backend's clock if it has one
     */
    public record MissedTick(Instant tick, Duration age) {}

    /**
     * Who paused a job, and when.
     *
     * @param by the name of the client that paused the job
     * @param at the start of the pause, by the wall clock of that client's machine
     */
    public record Pause(String by, Instant at) {}
}
