package io.locker.benchmarks.peers;

import java.time.Duration;

/**
 * The times of the everyday benchmark.
 *
 * @param rounds how often each library runs each workload on each network
 * @param roundOfNames the length of a round of new names
 * @param warmupOfNames how long each library takes new names before it is measured
 * @param warmupOfTurns how long each library takes turns before it is measured
 * @param lease the clients' lease
 * @param patience how late a client process may answer before its library has failed
 */
record EverydaySchedule(
        int rounds,
        Duration roundOfNames,
        Duration warmupOfNames,
        Duration warmupOfTurns,
        Duration lease,
        Duration patience) {

    /** Turns are rare, so they need more time for a steady median. */
    Duration roundOfTurns() {
        return roundOfNames.multipliedBy(2);
    }

    /** Returns the settings that give this schedule. */
    String settings() {
        return "--rounds=" + rounds + " --millis=" + roundOfNames.toMillis() + " --warmup=" + warmupOfNames.toSeconds()
                + " --warmup-of-several=" + warmupOfTurns.toSeconds() + " --lease=" + lease.toSeconds();
    }
}
