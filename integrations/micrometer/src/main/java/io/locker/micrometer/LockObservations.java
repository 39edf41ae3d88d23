package io.locker.micrometer;

import io.locker.Locker;
import io.locker.api.ClaimObserver;
import io.locker.api.LockMode;
import io.locker.api.LockObserver;
import io.locker.api.Loss;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.Objects;

/**
 * Creates the observations {@code locker.acquire} and {@code locker.hold}, which a tracer turns into spans. Both are
 * children of the observation that was current when the program requested the lock. They end when the observer's thread
 * receives the event, a moment after it happened; {@link LockMetrics} has the exact times.
 */
public final class LockObservations implements LockObserver {
    private final ObservationRegistry registry;
    private final TagValues tagValues = new TagValues();

    /**
     * Creates an observer, to be {@linkplain Locker#addObserver added} to clients.
     *
     * @param registry the registry for the observations
     */
    public LockObservations(ObservationRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
    }

    @Override
    public ClaimObserver claimed(String nameTemplate, LockMode mode) {
        String template = tagValues.ofTemplate(nameTemplate);
        // An observation takes its parent from the thread that creates it.
        Observation hold = create("locker.hold", template);
        return new ClaimObservations(create("locker.acquire", template).start(), hold);
    }

    private Observation create(String name, String template) {
        return Observation.createNotStarted(name, registry).lowCardinalityKeyValue("lock", template);
    }

    private record ClaimObservations(Observation acquire, Observation hold) implements ClaimObserver {
        @Override
        public void granted(Duration waited, boolean handedOver) {
            stop(acquire, "acquired");
            hold.start();
        }

        @Override
        public void notGranted(Duration waited, Outcome outcome) {
            stop(acquire, TagValues.of(outcome));
        }

        @Override
        public void released(Duration held) {
            stop(hold, "released");
        }

        @Override
        public void lost(Duration held, Loss.Reason reason) {
            stop(hold.highCardinalityKeyValue("reason", TagValues.of(reason)), "lost");
        }

        private static void stop(Observation observation, String outcome) {
            observation.lowCardinalityKeyValue("outcome", outcome).stop();
        }
    }
}
