package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.failure.BackendBugException;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;

/**
 * Handles the exceptions and errors that a backend must not throw. It logs them with their stack trace, at a bounded
 * rate, and turns them into failures that no waiting caller retries.
 */
final class BackendBugReporter {

    private static final String LOGGER = "io.locker.client.Backend";

    private final ClientContext client;
    private final Throttle throttle = new Throttle();

    BackendBugReporter(ClientContext client) {
        this.client = client;
    }

    /** Runs a backend call that changes no lock, and lets only lock exceptions escape. */
    <T> T call(String request, Supplier<T> call) {
        try {
            return call.get();
        } catch (LockException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw unavailable(request, e);
        }
    }

    /** Reports a bug in a request that changes no lock. */
    BackendUnavailableException unavailable(String request, Throwable bug) {
        String message = "The backend failed with an unexpected error. request=" + request + " fault=" + bug;
        if (!client.isClosed() && throttle.tryAcquire(client.time().nanos())) {
            client.threads().log(() -> System.getLogger(LOGGER).log(Level.ERROR, message, bug));
        }
        return BackendUnavailableException.lasting(message, new BackendBugException(bug));
    }

    /** Reports a bug in a request that may have taken effect. */
    OutcomeUnknownException unknownOutcome(String request, Throwable bug) {
        BackendUnavailableException cause = unavailable(request, bug);
        return new OutcomeUnknownException(String.valueOf(cause.getMessage()), cause);
    }
}
