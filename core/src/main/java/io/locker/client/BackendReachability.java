package io.locker.client;

import io.locker.driver.ClientContext;
import io.locker.driver.PartitionRouter;
import io.locker.internal.LogThrottle;
import java.lang.System.Logger.Level;

/** Records whether a client has ever reached its backend, and logs why its waiters cannot reach it now. */
final class BackendReachability {
    private static final String LOGGER = "io.locker.holds";

    private final ClientContext client;
    private final PartitionRouter router;
    private final LogThrottle throttle = new LogThrottle();
    private volatile boolean reached;

    BackendReachability(ClientContext client, PartitionRouter router) {
        this.client = client;
        this.router = router;
    }

    void sessionOpened() {
        if (!reached) {
            reached = true;
        }
    }

    /**
     * Returns whether the client has reached a backend that can recover from an outage. Joining a long log can take
     * many request timeouts, so progress counts before any session is open.
     */
    boolean wasReached() {
        if (!reached && router.hasBegunToJoin()) {
            reached = true;
        }
        return reached && router.recoversFromOutages();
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
