package io.locker.ui.model;

import io.locker.api.LockName;
import io.locker.ui.jobs.JobHistory;
import io.locker.ui.jobs.JobRun;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A job of {@code locker run}.
 *
 * @param history its recorded runs, with the ages as of the read
 * @param running whether its lock has a holder that may be alive
 * @param readAt when the history was read, on the monitor's clock
 */
public record JobStatus(JobHistory history, boolean running, long readAt) {

    static JobStatus of(ObservedLock stored, Function<LockName, Optional<ObservedLock>> locks) {
        JobHistory history = stored.job().orElseThrow();
        boolean running = locks.apply(history.job()).stream()
                .flatMap(lock -> lock.holders().stream())
                .anyMatch(holder -> !holder.released() && !holder.who().isDead());
        return new JobStatus(history, running, stored.readAt());
    }

    /** Returns whether the last run failed. */
    public boolean hasFailed() {
        return !history.runs().isEmpty() && !history.runs().get(0).succeeded();
    }

    /** Returns when a run ended. */
    public Since endOf(JobRun run) {
        return new Since(readAt - TimeUnit.NANOSECONDS.convert(run.timing().sinceEnd()), false);
    }
}
