package io.locker.quarkus;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.Locker;
import io.locker.api.CandidateStatus;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import jakarta.inject.Provider;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * Reports whether the backend responds, and the state of each candidate. An outage hits all instances at once, and most
 * of their routes may need no lock, so the check stays up unless {@code locker.required-for-readiness} is set.
 *
 * <p>The class has no scope on purpose: {@code @Readiness} makes it a bean only if SmallRye Health is present.
 */
@Readiness
final class LockerHealthCheck implements HealthCheck {
    private static final System.Logger LOG = System.getLogger(LockerHealthCheck.class.getName());
    private static final String AVAILABLE = "available";
    private static final String UNAVAILABLE = "unavailable";
    private static final int MOST_ELECTIONS = 100;

    /** Half of the default timeout of a Kubernetes probe, which a hanging backend must not make fail. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Provider<Locker> locker;
    private final Settings settings;

    @GuardedBy("this")
    private CompletableFuture<?> probe = CompletableFuture.completedFuture(null);

    private volatile String lastOutcome = "unknown";

    /** Null until a probe has got it, which may have to wait for the backend. */
    private volatile @Nullable Locker client;

    LockerHealthCheck(Provider<Locker> locker, Settings settings) {
        this.locker = locker;
        this.settings = settings;
    }

    /** Reports the previous outcome if the backend is slow to respond. */
    @Override
    public HealthCheckResponse call() {
        TimeSource time = TimeSource.system();
        time.await(time.nanos() + PATIENCE.toNanos(), currentProbe());
        String outcome = lastOutcome;
        boolean up = outcome.equals(AVAILABLE) || !settings.requiredForReadiness();
        return new HealthCheckResponse(
                "locker",
                up ? HealthCheckResponse.Status.UP : HealthCheckResponse.Status.DOWN,
                Optional.of(data(outcome)));
    }

    /** Names no failure, because the endpoint is public. */
    private Map<String, Object> data(String outcome) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("backend", outcome);
        Optional.ofNullable(client).stream()
                .flatMap(known -> known.candidates().stream())
                .limit(MOST_ELECTIONS)
                .forEach(status -> data.putIfAbsent("election " + status.election(), describe(status)));
        return data;
    }

    private static String describe(CandidateStatus status) {
        return status.failing() ? "failing" : status.state().name().toLowerCase(Locale.ROOT);
    }

    /** Starts a request unless one is under way. */
    private synchronized CompletableFuture<?> currentProbe() {
        if (probe.isDone()) {
            probe = CompletableFuture.runAsync(this::inspect, task -> DaemonThreads.start("locker-health", task));
        }
        return probe;
    }

    /** The failure goes to the log and not into the response, because it names hosts, and the endpoint is public. */
    private void inspect() {
        try {
            Locker known = locker.get();
            client = known;
            known.lock(settings.healthLock().value()).inspect();
            lastOutcome = AVAILABLE;
        } catch (RuntimeException e) {
            if (!lastOutcome.equals(UNAVAILABLE)) {
                LOG.log(Level.WARNING, "The health check cannot use Locker's backend. why=" + e);
            }
            lastOutcome = UNAVAILABLE;
        }
    }
}
