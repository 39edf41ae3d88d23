package io.locker.testkit.process;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens clients for test programs with retries, because many programs that start at once on a busy machine can exceed
 * the request timeout.
 */
public final class RetryingClientOpener {
    private static final Duration PATIENCE = Duration.ofSeconds(50);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private RetryingClientOpener() {}

    /**
     * Opens a client, retrying for a limited time.
     *
     * @param address the address of the backend
     * @param options the options of the client
     * @return the client, which the caller must close
     * @throws BackendUnavailableException if the backend remains unreachable for the whole retry period
     */
    public static Locker patiently(String address, LockerOptions options) {
        long giveUp = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return Locker.open(address, options);
            } catch (BackendUnavailableException e) {
                if (System.nanoTime() - giveUp >= 0) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }
}
