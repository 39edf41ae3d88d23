package io.locker.guards;

import io.locker.api.BackendUnavailableException;
import java.time.Duration;
import java.util.Optional;

/**
 * Stores the greatest token of each resource and admits writers, for guards in front of a resource that cannot compare
 * tokens itself.
 *
 * <p>Comparing the token is not enough for such a resource. A writer that is admitted and then paused could still write
 * after a later holder. A later token is therefore admitted only after all writers with earlier tokens have left, and
 * from then on no earlier token is admitted.
 */
public interface TokenStore {

    /**
     * Admits a writer unless a greater token has been seen. Blocks until all admitted writers with lower tokens have
     * left.
     *
     * <p>Writers with equal tokens may be admitted together or one at a time.
     *
     * @param offer the resource and the token
     * @param atMost the maximum wait for writers with lower tokens
     * @return the admission, which the caller must close when the work is done; empty if the wait timed out. The token
     *     may count as seen in either case
     * @throws StaleTokenException if a greater token was seen for the resource, before or while waiting
     * @throws BackendUnavailableException if the store cannot be used; the writer was not admitted, and a retry is safe
     * @throws InterruptedException if interrupted while waiting; the writer was not admitted
     */
    Optional<Stay> enter(Offer offer, Duration atMost) throws InterruptedException;

    /** The period for which a writer is admitted. Any thread may close it; a second call does nothing. */
    interface Stay extends AutoCloseable {

        /** Leaves the resource, so that later tokens can be admitted. */
        @Override
        void close();
    }
}
