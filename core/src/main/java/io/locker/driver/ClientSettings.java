package io.locker.driver;

import io.locker.api.WorkerOptions;
import io.locker.internal.failure.SlowStart;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one client.
 *
 * @param lease the lease of holds that do not specify one
 * @param requestTimeout the maximum time for one request
 * @param holder the name of the client, as shown to others
 * @param keepsLocks whether the client keeps locks that it takes repeatedly
 * @param unrenewedLease the lease of holds without renewal that do not specify one
 * @param maxClaims the maximum number of claims, waiting or granted, that the client may have on a store
 * @param renewsPassword tells, without blocking, whether a newer password is on its way
 * @param firstCalls the phase in which a slow JVM repeats the client's calls; null for none
 */
public record ClientSettings(
        Duration lease,
        Duration requestTimeout,
        String holder,
        TimeSource time,
        boolean keepsLocks,
        Duration unrenewedLease,
        WorkerOptions workers,
        int maxClaims,
        BooleanSupplier renewsPassword,
        SlowStart.@Nullable Phase firstCalls,
        ClientPolicies policies) {

    /** The default limit on the claims of one client of a store. */
    public static final int DEFAULT_MAX_CLAIMS = 150_000;

    /** Creates settings with one lease for all holds, for a backend whose outages end by themselves. */
    public ClientSettings(Duration lease, Duration requestTimeout, String holder, TimeSource time, boolean keepsLocks) {
        this(
                lease,
                requestTimeout,
                holder,
                time,
                keepsLocks,
                lease,
                WorkerOptions.defaults(),
                DEFAULT_MAX_CLAIMS,
                () -> false,
                null,
                ClientPolicies.of(time, true));
    }
}
