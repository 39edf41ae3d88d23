package io.locker.benchmarks.peers;

import java.time.Duration;

/**
 * The times of the everyday benchmark.
 *
 * @param rounds how often each library runs each workload on each network, if the time allows it
 * @param roundOfNames the length of a round of new names
 * @param warmupOfNames how long each library takes new names before it is measured
 * @param warmupOfTurns how long each library takes turns before it is measured
 * @param lease the clients' lease
 * @param patience how late a client process may answer before its library has failed
 * @param limit the time for the whole run, which is kept by leaving out rounds
 */
record EverydaySchedule(
        int rounds,
        Duration roundOfNames,
        Duration warmupOfNames,
        Duration warmupOfTurns,
        Duration lease,
        Duration patience,
        Duration limit) {

    /** Turns are rare, so they need more time for a steady median. */
    Duration roundOfTurns() {
        return roundOfNames.multipliedBy(2);
    }

    /**
     * Returns how long some libraries may take together. Each gets an equal share of the time that is left.
     *
     * @param elapsed the time since the run began
     * @param libraries how many libraries are measured next
     * @param unmeasured how many are still to be measured, including those
     */
    Duration share(Duration elapsed, int libraries, int unmeasured) {
        return limit.minus(elapsed).multipliedBy(libraries).dividedBy(unmeasured);
    }

    /** Returns the settings that give this schedule. */
    String settings() {
        return "--rounds=" + rounds + " --millis=" + roundOfNames.toMillis() + " --warmup=" + warmupOfNames.toSeconds()
                + " --warmup-of-several=" + warmupOfTurns.toSeconds() + " --lease=" + lease.toSeconds() + " --minutes="
                + limit.toMinutes();
    }
}
