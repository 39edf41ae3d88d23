package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.driver.ClientContext;
import io.locker.driver.PartitionRouter;
import io.locker.driver.SessionDriver;
import io.locker.driver.SessionPool;
import io.locker.hold.LockFailureTranslator;
import io.locker.internal.failure.ClassLoadingMeter;
import io.locker.internal.failure.ColdStart;
import io.locker.internal.failure.LogThrottle;
import io.locker.internal.failure.SlowOpenings;
import io.locker.internal.failure.WarmBackends;
import io.locker.spi.Backend;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The backend as the locks of one client use it: opens sessions, inspects locks, and knows whether it responds. */
final class ClientBackend {
    private static final String LOGGER = "io.locker.holds";

    private final ClientContext client;
    private final PartitionRouter router;
    private final SessionPool sessions;
    private final Class<?> type;
    private final boolean openedSlowly;
    private final LongAdder answers = new LongAdder();
    private final LogThrottle throttle = new LogThrottle();
    private volatile boolean reached;

    /** Null once an acquire has run its course, and so has loaded the classes that requests need. */
    private volatile @Nullable ClassLoadingMeter coldMeter;

    ClientBackend(ClientContext client, PartitionRouter router, SessionPool sessions, Backend opened) {
        this.client = client;
        this.router = router;
        this.sessions = sessions;
        type = opened.getClass();
        openedSlowly = SlowOpenings.contains(opened);
        ClassLoadingMeter meter = ClassLoadingMeter.on(client.time());
        if (meter != null && openedSlowly) {
            meter.markSlow();
        }
        coldMeter = meter;
    }

    /** Begins to watch an acquire, whose session must also open within its lease; null if the client is warm. */
    @Nullable
    ColdStart watchColdStart(AcquireOptions options) {
        ClassLoadingMeter meter = meterIfCold();
        return meter == null
                ? null
                : new ColdStart(meter, Collections.min(List.of(client.requestTimeout(), client.leaseOf(options))));
    }

    void markWarm() {
        WarmBackends.add(client.time(), type);
        coldMeter = null;
    }

    /** A slow opening shows that the client needs further classes, such as those of TLS or of another driver. */
    private @Nullable ClassLoadingMeter meterIfCold() {
        if (coldMeter != null && !openedSlowly && WarmBackends.contains(client.time(), type)) {
            coldMeter = null;
        }
        return coldMeter;
    }

    /** Makes a call that is safe to repeat, and repeats it if a {@linkplain ColdStart cold start} makes it fail. */
    <T> T repeatIfCold(Supplier<T> call) {
        return ColdStart.call(meterIfCold(), client.requestTimeout(), () -> {
            client.requireOpen();
            return call.get();
        });
    }

    /** Returns the live session for claims on a lock, opening one if necessary. */
    SessionDriver openSession(LockName name, Duration lease) {
        SessionDriver session = sessions.open(router.of(name), lease);
        if (!reached) {
            reached = true;
        }
        return session;
    }

    LockInfo inspect(LockName name) {
        client.requireOpen(name);
        return repeatIfCold(() -> inspectOnce(name));
    }

    private LockInfo inspectOnce(LockName name) {
        client.requireOpen(name);
        try {
            return router.of(name).inspect(name);
        } catch (LockException e) {
            client.requireOpen(name);
            throw LockFailureTranslator.about("name=" + name.value(), e);
        }
    }

    List<LockInfo> inspectAll(List<LockName> names) {
        return repeatIfCold(() -> router.any().inspectAll(names, this::inspectOnce));
    }

    List<LockStatus> statusOf(List<LockName> names) {
        return repeatIfCold(() -> router.any().statusOf(names, this::inspectOnce));
    }

    /** Counts the claims that the backend has granted, queued or found busy. */
    LongAdder answers() {
        return answers;
    }

    /**
     * Returns whether the client has reached a backend that can recover from an outage. Joining a long log can take
     * many request timeouts, so progress counts before any session is open.
     */
    boolean wasReached() {
        if (!reached && router.hasBegunToJoin()) {
            reached = true;
        }
        return reached && router.any().recoversFromOutages();
    }

    /** Logs a failure that a waiter retries. All waiters of the client share one rate limit. */
    void logRetry(RuntimeException failure) {
        if (throttle.tryAcquire(client.time().nanos())) {
            String message = "A lock request failed; the caller keeps waiting while the client retries. cause="
                    + failure.getMessage();
            client.threads().log(() -> System.getLogger(LOGGER).log(Level.WARNING, message));
        }
    }
}
