package io.locker.spi;

import io.locker.api.BackendUnavailableException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens backends for a set of URI schemes. Providers are found through {@link java.util.ServiceLoader}, so a user only
 * has to add a dependency.
 *
 * <p>A provider may be loaded only to query its schemes, so it must not load a driver before {@link #open} is called.
 *
 * <p>If a backend has its own {@code module-info.java}, {@code Locker.open} finds it on the module path without a
 * {@code requires}. But if the backend needs a module of the JDK that the program does not require, start Java with
 * {@code --add-modules} and the name of the backend's module.
 */
public interface BackendProvider {

    /**
     * Returns the URI schemes that this provider opens.
     *
     * @return schemes in lower case, without the colon
     */
    Set<String> schemes();

    /**
     * Returns whether {@link #open} uses {@link OpenRequest#password()}. Otherwise, Locker refuses a password supplier.
     *
     * @return false by default
     */
    default boolean acceptsPasswordSupplier() {
        return false;
    }

    /**
     * Opens a backend.
     *
     * @param request the address and the settings
     * @return a backend, to be closed by the caller
     * @throws IllegalArgumentException if the URI or one of its parameters is invalid; the message must name it and
     *     describe the valid values
     * @throws BackendUnavailableException if the backend cannot be reached or used; the message must give the reason
     */
    Backend open(OpenRequest request);

    /**
     * Opens a backend for a tool that inspects locks. Unlike {@link #open}, it never creates or repairs the tables,
     * topics or files that the backend needs, neither now nor after they were deleted. The default calls {@link #open},
     * which suits a backend that needs none.
     *
     * @param request the address and the settings
     * @return a backend, to be closed by the caller
     * @throws IllegalArgumentException as for {@link #open}
     * @throws BackendUnavailableException as for {@link #open}, or if no client has set the backend up; nothing has
     *     changed, and a retry is safe
     */
    default Backend openExisting(OpenRequest request) {
        return open(request);
    }

    /**
     * Examines a backend's server and its settings, for {@code locker doctor}. Blocks for at most the request timeout
     * per request, and creates nothing persistent. A check that the server refuses must be reported as not checked. By
     * default, this method reports nothing.
     *
     * @param request the address and the settings
     * @param checkup the checkup that receives the results; results recorded before an exception are kept
     * @throws IllegalArgumentException as for {@link #open}
     * @throws io.locker.api.LockException if the backend cannot be reached or refuses the user; a retry is safe
     */
    default void examine(OpenRequest request, Checkup checkup) {}

    /**
     * The arguments for opening a backend.
     *
     * @param uri the address of the backend
     * @param requestTimeout how long one call may take
     * @param time the clock and the timers to use
     * @param password the supplier to call for each new connection; null if the address has the password, or none is
     *     needed
     */
    record OpenRequest(
            BackendUri uri,
            Duration requestTimeout,
            TimeSource time,
            @Nullable Supplier<String> password) {

        /**
         * Creates a request without a password supplier.
         *
         * @param uri the address
         * @param requestTimeout how long one call may take
         * @param time the clock and the timers to use
         */
        public OpenRequest(BackendUri uri, Duration requestTimeout, TimeSource time) {
            this(uri, requestTimeout, time, null);
        }
    }
}
