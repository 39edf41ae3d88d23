package io.locker.jobs.scheduling;

import io.locker.api.LockInfo;
import io.locker.api.NotPermittedException;
import io.locker.jobs.LockJob;
import io.locker.jobs.RunAttempt;
import io.locker.jobs.RunCondition;
import io.locker.jobs.TickCondition;
import io.locker.jobs.UnrecordedRuns;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.StartedTicks;
import java.time.Duration;
import java.util.List;

/** Reads why an attempt could not claim its run. Failures of the backend reach the caller. */
record FindingReader(LockJob job, RunCondition condition) {

    Finding explain(RunAttempt.Outcome outcome) {
        return switch (outcome) {
            case NOT_DUE -> rivalOrNotDue();
            case PAUSED -> Finding.PAUSED;
            case BUSY -> holder();
            case EXPIRED -> Finding.EXPIRED;
            case CLAIMED -> throw new IllegalArgumentException("A claimed run needs no explanation.");
        };
    }

    /** Returns whether a run has recorded an end that lies within the given time. */
    boolean hasRunEndedWithin(Duration time) {
        return job.history().readRuns().runs().stream()
                .anyMatch(run -> run.ending() != JobRun.Ending.DIED
                        && run.timing().sinceEnd().compareTo(time) < 0);
    }

    private Finding rivalOrNotDue() {
        StartedTicks.Claim rival =
                condition instanceof TickCondition tick ? tick.rivalClaim().orElse(null) : null;
        if (rival == null) {
            return Finding.NOT_DUE;
        }
        JobHistory history;
        try {
            history = job.history().readRuns();
        } catch (NotPermittedException refused) {
            return Finding.NOT_DUE;
        }
        if (history.hasEndOf(rival.token())) {
            return Finding.NOT_DUE;
        }
        return history.hasRunWith(rival.token()) ? Finding.STARTED_ELSEWHERE : Finding.CLAIMED_ELSEWHERE;
    }

    private Finding holder() {
        try {
            List<LockInfo.Holder> holders =
                    job.client().lock(job.name()).inspect().holders();
            if (holders.stream().anyMatch(holder -> holder.grant().released())) {
                return Finding.HELD_AFTER_WORK;
            }
            if (holders.stream().anyMatch(holder -> holder.purpose().equals(UnrecordedRuns.PURPOSE))) {
                return Finding.HELD_BY_SHEDLOCK;
            }
            if (!job.history().readRuns().running().isEmpty()) {
                return Finding.RUNNING;
            }
            return holders.stream()
                            .allMatch(holder ->
                                    holder.purpose().equals(job.options().purpose()))
                    ? Finding.HELD_IDLY
                    : Finding.HELD_BY_STRANGER;
        } catch (NotPermittedException refused) {
            return Finding.HELD_BY_UNKNOWN;
        }
    }
}
