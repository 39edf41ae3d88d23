package io.locker.benchmarks.faults;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What one fault did to one client.
 *
 * @param waitFailure why the client's wait did not end with the lock
 * @param recoveryNanos empty if it was not measured; {@link #NOT_RECOVERED} if the measurement timed out
 * @param handOvers how many further locks the client handed to the rival during a failover
 */
record Outcome(
        Fault fault,
        boolean holdSurvived,
        Optional<String> waitFailure,
        OptionalLong recoveryNanos,
        List<String> violations,
        int handOvers) {
    static final long NOT_RECOVERED = Long.MAX_VALUE;

    boolean waiterSurvived() {
        return waitFailure.isEmpty();
    }

    /** Returns the components, separated by tabs. */
    String line() {
        return String.join(
                "\t",
                fault.name(),
                holdSurvived ? "held" : "lost",
                waitFailure.orElse("granted"),
                recoveryNanos.isPresent() ? Long.toString(recoveryNanos.getAsLong()) : "",
                String.join(", ", violations),
                Integer.toString(handOvers));
    }
}
