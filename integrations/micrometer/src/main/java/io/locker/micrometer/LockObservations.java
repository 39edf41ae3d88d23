package io.locker.micrometer;

import io.locker.Locker;
import io.locker.api.ClaimObserver;
import io.locker.api.DurationText;
import io.locker.api.LockMode;
import io.locker.api.LockObserver;
import io.locker.api.Loss;
import io.locker.api.ObservedClaim;
import io.locker.api.ObservedClaim.Kind;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.Objects;

/**
 * Creates the observations {@code locker.acquire} and {@code locker.hold}, which a tracer turns into spans. Both are
 * children of the observation that was current when the program requested the lock. They end when the observer's thread
 * receives the event, a moment after it happened; {@link LockMetrics} has the exact times.
 *
 * <p>The lock's name is the high-cardinality value {@code lock.name}. A timeout, a failure of the backend and a loss
 * mark the span as failed. The run of a job makes only one span: its hold, or the acquire if that failed. Its other
 * observations still count in the timers that Micrometer derives.
 *
 * <p>A lock that is only busy is no failure. The span of a job's hold has the value {@code waited}, the time before the
 * grant. For a {@code @Locked} {@code Mono} or {@code Flux}, the parent is the observation in the subscriber's context,
 * such as that of a WebFlux request.
 *
 * <p>With OpenTelemetry's Java agent, a request's trace has the queries that its thread sends for its lock, and the
 * stages of its {@code acquireAsync}, but no heartbeats or other background work.
 */
public final class LockObservations implements LockObserver {
    private static final String ACQUIRE = "locker.acquire";
    private static final String HOLD = "locker.hold";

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
        return new ClaimObservations(create(ACQUIRE, nameTemplate).start(), create(HOLD, nameTemplate), Kind.LOCK);
    }

    @Override
    public ClaimObserver claimed(ObservedClaim claim) {
        return new ClaimObservations(create(ACQUIRE, claim).start(), create(HOLD, claim), claim.kind());
    }

    private Observation create(String name, ObservedClaim claim) {
        return create(name, claim.nameTemplate())
                .highCardinalityKeyValue("lock.name", claim.name().value());
    }

    /** An observation takes its parent from the thread that creates it, so both are created at the request. */
    private Observation create(String name, String template) {
        return Observation.createNotStarted(name, registry)
                .lowCardinalityKeyValue("lock", tagValues.ofTemplate(template));
    }

    /** Reports the wait, which has been started, and then the hold. */
    private record ClaimObservations(Observation acquire, Observation hold, Kind kind) implements ClaimObserver {
        @Override
        public void granted(Duration waited, boolean handedOver) {
            if (kind == Kind.JOB) {
                Spans.drop(acquire);
                hold.highCardinalityKeyValue("waited", DurationText.of(waited));
            }
            stop(acquire, "acquired");
            hold.start();
        }

        @Override
        public void notGranted(Duration waited, Outcome outcome) {
            if (outcome == Outcome.TIMEOUT || outcome == Outcome.ERROR) {
                failSpan(acquire, "The lock was not granted. outcome=" + TagValues.of(outcome));
            }
            stop(acquire, TagValues.of(outcome));
        }

        @Override
        public void released(Duration held) {
            stop(hold, "released");
        }

        @Override
        public void lost(Duration held, Loss.Reason reason) {
            failSpan(hold, "The hold was lost. reason=" + TagValues.of(reason));
            stop(hold.highCardinalityKeyValue("reason", TagValues.of(reason)), "lost");
        }

        private void stop(Observation observation, String outcome) {
            if (kind == Kind.JOB_RECORD) {
                Spans.drop(observation);
            }
            observation.lowCardinalityKeyValue("outcome", outcome).stop();
        }
    }

    /** A tracer marks its span at once. An error that stayed would also move the timer to another {@code error} tag. */
    private static void failSpan(Observation observation, String message) {
        observation.error(new ClaimFailure(message)).getContext().setError(null);
    }

    /** Has no stack, because that of the observer's thread would tell nothing. */
    private static final class ClaimFailure extends Exception {
        private static final long serialVersionUID = 1L;

        ClaimFailure(String message) {
            super(message, null, false, false);
        }
    }
}
