package io.locker.jdbc.failover;

import io.locker.spi.Swap;
import java.util.Optional;
import java.util.stream.Stream;

/** The SQL conditions without which a statement must fail and change nothing. They cost no request. */
public interface ServerConditions {
    /** The conditions of a store that never pauses. */
    ServerConditions NONE = new ServerConditions() {
        @Override
        public Optional<String> ofSwaps(Stream<Swap> swaps) {
            return Optional.empty();
        }

        @Override
        public Optional<String> ofHeartbeat() {
            return Optional.empty();
        }
    };

    /** Returns the condition of a statement that makes these swaps. */
    Optional<String> ofSwaps(Stream<Swap> swaps);

    /** Returns the condition of a heartbeat. */
    Optional<String> ofHeartbeat();
}
