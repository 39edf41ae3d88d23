package io.locker.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.CandidateStatus;
import io.locker.api.LockName;
import io.locker.internal.failure.Backoff;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts the leads of one candidate, and decides how long it pauses after each. Thread-safe. */
final class LeadHistory {
    /** For the second and each further failure in a row. A single failure costs only the usual pause. */
    private static final Backoff BACKOFF = Backoff.ofMillis(1_000, 30_000);

    /** A candidate that has not failed for this long after its pause starts afresh. */
    private static final long RECOVERY = Duration.ofMinutes(1).toNanos();

    private final LockElection.Settings settings;

    @GuardedBy("this")
    private long leads;

    @GuardedBy("this")
    private long failedLeads;

    @GuardedBy("this")
    private int failuresInARow;

    @GuardedBy("this")
    private long recoversAt;

    @GuardedBy("this")
    private @Nullable Throwable lastFailure;

    LeadHistory(LockElection.Settings settings) {
        this.settings = settings;
    }

    synchronized void started() {
        leads++;
    }

    /** Records the end of a lead, and returns the pause before the candidate queues again. */
    synchronized Duration ended(Optional<Throwable> failure) {
        if (failure.isEmpty()) {
            failuresInARow = 0;
            return settings.lookAgain();
        }
        failuresInARow = isFailing() ? failuresInARow + 1 : 1;
        failedLeads++;
        lastFailure = failure.get();
        long pause = Math.max(settings.lookAgain().toNanos(), BACKOFF.delay(failuresInARow - 1));
        recoversAt = settings.time().nanos() + pause + RECOVERY;
        return Duration.ofNanos(pause);
    }

    private synchronized boolean isFailing() {
        return failuresInARow > 0 && settings.time().nanos() - recoversAt < 0;
    }

    synchronized CandidateStatus status(LockName election, String candidate, CandidateStatus.State state) {
        return new CandidateStatus(
                election, candidate, state, leads, failedLeads, isFailing(), Optional.ofNullable(lastFailure));
    }
}
