package io.locker.spring.method;

import io.locker.api.AcquireOptions;
import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import java.time.Duration;
import java.util.Optional;
import org.springframework.core.env.Environment;

/**
 * How long the calls of one method wait for their locks.
 *
 * <p>{@code locker.wait-time} does not apply to a listener of RabbitMQ or JMS. Their brokers deliver a message only so
 * many times, and a listener cannot see that limit.
 */
public final class WaitTime {
    /** Unlike a wait without a limit, it also outlasts an outage of a backend that the client has never reached. */
    private static final Duration FOR_EVER = Duration.ofDays(3650);

    private final boolean throwsIfBusy;
    private final Optional<Duration> own;
    private final Optional<Duration> configured;
    private final boolean mayStartInOutage;
    private volatile boolean listens;
    private volatile boolean listensToQueue;

    WaitTime(Locked locked, CallOrigin origin, Environment environment) {
        throwsIfBusy = locked.onBusy() == OnBusy.THROW;
        own = Durations.resolve("waitTime", locked.waitTime(), environment);
        configured = throwsIfBusy
                ? Durations.resolve("locker.wait-time", "${locker.wait-time:}", environment)
                : Optional.of(Duration.ZERO);
        mayStartInOutage = !environment.getProperty("locker.fail-fast", Boolean.class, true);
        listensToQueue = origin.isQueueListener();
        listens = listensToQueue || origin.isListener();
        // Rejects a time that is out of range now, rather than at the first call.
        AcquireOptions _ = applyTo(AcquireOptions.defaults());
    }

    /** Notes that a container calls the method, which its declaration need not show. */
    public void noteContainer(boolean ofQueue) {
        listens = true;
        if (ofQueue) {
            listensToQueue = true;
        }
    }

    /** Returns whether a call throws if its lock stays busy. */
    public boolean givesUp() {
        return throwsIfBusy && limit().isPresent();
    }

    private Optional<Duration> limit() {
        return own.isPresent() || (listensToQueue && throwsIfBusy) ? own : configured;
    }

    AcquireOptions applyTo(AcquireOptions options) {
        return limit().or(() -> Optional.of(FOR_EVER).filter(_ -> listens && mayStartInOutage))
                .map(options::waitAtMost)
                .orElse(options);
    }
}
