package io.locker.jobs.scheduling;

import io.locker.internal.failure.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides the course of one {@link RunOffer}. It has no threads, clocks or I/O, and is not thread-safe. Times are those
 * of the scheduler's clock.
 *
 * <ol>
 *   <li>An offer makes attempts, with back-off, until the run has begun somewhere, is skipped for a {@link Finding}, or
 *       has expired. The scheduler's own call keeps its tick, however late it comes.
 *   <li>On a scheduler with shared threads, only that call makes an attempt, and only if no outage is known. All others
 *       run in the background, and hand the claimed run to the scheduler.
 *   <li>A claim that waits too long for the scheduler is withdrawn, so that another instance can run the job.
 *   <li>The scheduler owes the offer at most one call at a time.
 * </ol>
 *
 * <p>Spring Boot's scheduler has one thread, which a job must not block during an outage. So when Locker retries a run,
 * it <i>takes</i> the tick (records that the tick has started) on a background thread, and uses the scheduler only for
 * the work itself. It would not be enough to probe the store in the background, and then take the tick on the
 * scheduler's thread: a store may answer reads and still block writes.
 */
final class OfferLifecycle {
    private static final Backoff PAUSES = Backoff.ofMillis(50, 5_000);

    /** Clocks that differ by whole periods offer different ticks at the same moment, and all of them are to run. */
    private static final int RETRIES_BEHIND_ANY_HOLDER = 4;

    /** For this long, a recorded run may turn out to have died, or to have ended during an outage. */
    private static final Duration DOUBT_ABOUT_RUN = Duration.ofMinutes(1);

    /** Closer to the deadline, a run rather begins in an outage than not at all. */
    private static final Duration TIME_TO_POSTPONE = Duration.ofSeconds(30);

    static final Duration SHORTEST_PATIENCE = Duration.ofSeconds(1);

    private enum Phase {
        /** Waits for the scheduler's own call. */
        NEW,
        /** An attempt is in progress, or its timer is set. */
        TRYING,
        /** Waits for a call that gives a failure to the scheduler's error handler. */
        REPORTING,
        /** Holds the claimed run, and waits for a call. */
        CLAIMED,
        /** Has given the claim up, and still waits for that call. */
        WITHDRAWN,
        CLOSED
    }

    /** What a call of the scheduler is to do. */
    enum Duty {
        ATTEMPT,
        ATTEMPT_IN_BACKGROUND,
        REPORT_FAILURE,
        BEGIN_CLAIMED_RUN,
        NOTHING
    }

    private final boolean isTick;
    private final Instant deadline;
    private final boolean usesBackground;
    private Phase phase = Phase.NEW;
    private boolean outOfTurn;
    private int retries;
    private int timesBusy;
    private boolean postponed;
    private boolean sawOutage;
    private @Nullable Instant sawRunAt;
    private Instant claimedAt = Instant.MIN;
    private Duration patience = SHORTEST_PATIENCE;

    OfferLifecycle(boolean isTick, Instant deadline, boolean usesBackground) {
        this.isTick = isTick;
        this.deadline = deadline;
        this.usesBackground = usesBackground;
    }

    /** Notes that no call in turn will come, because the offer makes up a tick. */
    void startOutOfTurn() {
        phase = Phase.TRYING;
        outOfTurn = true;
    }

    /** Returns whether the next attempt, or the present one, is any other than that of the scheduler's own call. */
    boolean isOutOfTurn() {
        return outOfTurn;
    }

    /** The scheduler has called. */
    Duty called(Instant now, boolean outageIsKnown) {
        Phase before = phase;
        phase = before == Phase.CLOSED || before == Phase.CLAIMED ? Phase.CLOSED : Phase.TRYING;
        return switch (before) {
            case NEW -> usesBackground && outageIsKnown ? Duty.ATTEMPT_IN_BACKGROUND : Duty.ATTEMPT;
            case TRYING -> usesBackground ? Duty.NOTHING : Duty.ATTEMPT;
            case REPORTING -> Duty.REPORT_FAILURE;
            case CLAIMED -> Duty.BEGIN_CLAIMED_RUN;
            case WITHDRAWN -> {
                // A scheduler that is never idle would otherwise never come in time.
                patience = Collections.max(
                        List.of(patience, Duration.between(claimedAt, now).multipliedBy(2)));
                yield Duty.ATTEMPT_IN_BACKGROUND;
            }
            case CLOSED -> Duty.NOTHING;
        };
    }

    boolean hasExpired(Instant now) {
        return outOfTurn && !now.isBefore(deadline);
    }

    /** Returns the time since an attempt first found another run. If that run ends properly, the tick is skipped. */
    Optional<Duration> sinceOtherRun(Instant now) {
        return Optional.ofNullable(sawRunAt).map(at -> Duration.between(at, now));
    }

    /** A run is postponed only once, so that a history which cannot be written does not stop the job. */
    boolean tryPostpone(Instant now) {
        boolean first = !postponed;
        postponed = true;
        return first && now.plus(TIME_TO_POSTPONE).isBefore(deadline);
    }

    /** An attempt has ended without a claim. Returns the pause before the next one, or empty if the offer is closed. */
    Optional<Duration> found(Finding finding, Instant now) {
        sawOutage |= finding == Finding.OUTAGE;
        outOfTurn = true;
        Optional<Duration> pause = staysOpen(finding, now) ? nextPause(now) : Optional.empty();
        phase = pause.isPresent() ? Phase.TRYING : Phase.CLOSED;
        return pause;
    }

    private boolean staysOpen(Finding finding, Instant now) {
        return switch (finding) {
            case OUTAGE, CLAIMED_ELSEWHERE, HELD_IDLY -> true;
            case NOT_DUE, PAUSED, FELL_INTO_RUN, HELD_AFTER_WORK, EXPIRED -> false;
            // After an outage, the rival may take even a recorded start back.
            case STARTED_ELSEWHERE -> sawOutage;
            case HELD_BY_UNKNOWN -> mayRetryBehindHolder();
            case HELD_BY_SHEDLOCK, HELD_BY_STRANGER -> isTick && mayRetryBehindHolder();
            case RUNNING -> (isTick && mayRetryBehindHolder()) || isRunInDoubt(now);
        };
    }

    private boolean mayRetryBehindHolder() {
        return ++timesBusy <= RETRIES_BEHIND_ANY_HOLDER;
    }

    private boolean isRunInDoubt(Instant now) {
        sawRunAt = Objects.requireNonNullElse(sawRunAt, now);
        return now.isBefore(sawRunAt.plus(DOUBT_ABOUT_RUN));
    }

    /** The pauses shrink towards the deadline, so that a backend which returns just in time is still reached. */
    private Optional<Duration> nextPause(Instant now) {
        Duration left = Duration.between(now, deadline);
        Duration shortest = Duration.ofNanos(PAUSES.first());
        if (left.compareTo(shortest) <= 0) {
            return Optional.empty();
        }
        Duration longest = Collections.max(List.of(shortest, left.dividedBy(4)));
        return Optional.of(Collections.min(List.of(Duration.ofNanos(PAUSES.delay(++retries)), longest)));
    }

    /** An attempt in the background has met a failure that the scheduler's error handler must get. */
    void awaitReport() {
        phase = Phase.REPORTING;
    }

    /** An attempt in the background has claimed the run. */
    void claimed(Instant now) {
        phase = Phase.CLAIMED;
        outOfTurn = true;
        claimedAt = now;
    }

    /** Returns whether a claimed run waits for the scheduler. */
    boolean awaitsHandOver() {
        return phase == Phase.CLAIMED;
    }

    /** Returns whether the waiting claim is to be withdrawn now. */
    boolean tryWithdraw(Instant now, boolean stopped) {
        boolean overdue = !now.isBefore(claimedAt.plus(patience)) || now.isBefore(claimedAt) || hasExpired(now);
        if (phase != Phase.CLAIMED || !(overdue || stopped)) {
            return false;
        }
        phase = Phase.WITHDRAWN;
        return true;
    }

    /** The hold of the claimed run was lost before the scheduler called. */
    void reopen() {
        phase = Phase.TRYING;
    }

    /** The run has begun, or a failure has ended the offer. */
    void close() {
        phase = Phase.CLOSED;
    }
}
