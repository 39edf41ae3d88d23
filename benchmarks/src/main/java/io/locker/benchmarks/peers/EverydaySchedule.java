package io.locker.benchmarks.peers;

import java.time.Duration;

/**
 * The times of the everyday benchmark, which are the same for every entrant.
 *
 * @param rounds how often each entrant runs each scenario
 * @param round the length of a round
 * @param warmup the length of the warm-up
 * @param lease zero for each library's default
 * @param delay what is added to each round trip of the timed rounds
 * @param patience how late a client process may answer before its entrant has failed
 */
record EverydaySchedule(
        int rounds, Duration round, Duration warmup, Duration lease, Duration delay, Duration patience) {
    /** Work that a client defers after a release gets this long to count towards its own round. */
    static final Duration SETTLING = Duration.ofMillis(100);

    /** Counts are steadier than times, so they need less. */
    Duration countingRound() {
        return round.dividedBy(4);
    }

    /** Returns the settings that give this schedule. */
    String settings() {
        return "--rounds=" + rounds + " --millis=" + round.toMillis() + " --warmup=" + warmup.toSeconds()
                + (lease.isZero() ? "" : " --lease=" + lease.toSeconds())
                + (delay.isZero() ? "" : " --delay=" + delay.toMillis());
    }
}
