package io.locker.client;

import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.driver.ClientContext;
import io.locker.driver.PartitionRouter;
import io.locker.driver.SessionDriver;
import io.locker.driver.SessionPool;
import io.locker.hold.LockFailureTranslator;
import io.locker.internal.failure.LogThrottle;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** The backend as the locks of one client use it: opens sessions, inspects locks, and knows whether it responds. */
final class ClientBackend {
    private static final String LOGGER = "io.locker.holds";

    private final ClientContext client;
    private final PartitionRouter router;
    private final SessionPool sessions;
    private final LongAdder answers = new LongAdder();
    private final LogThrottle throttle = new LogThrottle();
    private volatile boolean reached;

    ClientBackend(ClientContext client, PartitionRouter router, SessionPool sessions) {
        this.client = client;
        this.router = router;
        this.sessions = sessions;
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
        try {
            return router.of(name).inspect(name);
        } catch (LockException e) {
            client.requireOpen(name);
            throw LockFailureTranslator.about("name=" + name.value(), e);
        }
    }

    List<LockInfo> inspectAll(List<LockName> names) {
        client.requireOpen();
        return router.any().inspectAll(names, this::inspect);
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
