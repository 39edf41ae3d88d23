package io.locker;

import io.locker.api.AcquireOptions;
import io.locker.api.DurationText;
import io.locker.api.WorkerOptions;
import io.locker.driver.ClientSettings;
import io.locker.hold.UnicodeValidation;
import io.locker.internal.provider.MixedVersions;
import io.locker.spi.TimeSource;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;

/**
 * The options of a {@link Locker}. Instances are immutable; each {@code with} method returns a modified copy.
 *
 * <p>The defaults are a lease of 30 seconds, a request timeout of five seconds, the system's monotonic clock, and a
 * holder shown as {@code host:pid}. With that lease, a hold survives an outage or a pause of 25 seconds, and a crashed
 * holder blocks its locks for up to 30 seconds.
 *
 * @param lease how long holds outlive this process, unless {@linkplain AcquireOptions#lease(Duration) set for a hold};
 *     from 100 ms to ten years
 * @param requestTimeout how long one request to the backend may take; from 10 ms to ten minutes
 * @param holder the name of this client, as shown to others; at most 200 characters, without control characters or
 *     unpaired surrogates
 * @param time the clock and the timers
 * @param keepsLocks whether the client {@linkplain #withKeptLocks(boolean) keeps locks} that it takes repeatedly
 * @param unrenewedLease the lease of holds that are acquired {@linkplain AcquireOptions#withoutRenewal() without
 *     renewal} and set no lease; four seconds by default, and equal to {@code lease} once that is set
 * @param workers how the client runs the workers of merge points and the computations of single flights
 * @param maxClaims the maximum number of claims, waiting or granted, that the client may have on a store
 */
public record LockerOptions(
        Duration lease,
        Duration requestTimeout,
        String holder,
        TimeSource time,
        boolean keepsLocks,
        Duration unrenewedLease,
        WorkerOptions workers,
        int maxClaims) {
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);
    private static final Duration DEFAULT_UNRENEWED_LEASE = Duration.ofSeconds(4);

    static {
        // Programs and frameworks create their options before they open a client.
        MixedVersions.warn();
    }

    /**
     * Validates the components.
     *
     * @param lease how long holds outlive this process
     * @param requestTimeout how long one request may take
     * @param holder the name of this client
     * @param time the clock and the timers
     * @param keepsLocks whether the client keeps locks that it takes repeatedly
     * @param unrenewedLease how long holds without renewal last
     * @param workers how workers and computations run
     * @param maxClaims the maximum number of claims, waiting or granted, that the client may have on a store
     */
    public LockerOptions {
        AcquireOptions.defaults().lease(lease).lease(Objects.requireNonNull(unrenewedLease, "unrenewedLease"));
        Objects.requireNonNull(workers, "workers");
        Objects.requireNonNull(requestTimeout, "requestTimeout");
        UnicodeValidation.whole("holder", holder);
        Objects.requireNonNull(time, "time");
        if (requestTimeout.compareTo(Duration.ofMillis(10)) < 0
                || requestTimeout.compareTo(Duration.ofMinutes(10)) > 0) {
            throw new IllegalArgumentException(
                    "The request timeout must be between 10 ms and 10 minutes. requestTimeout="
                            + DurationText.of(requestTimeout));
        }
        if (maxClaims < 1) {
            throw new IllegalArgumentException("maxClaims must be positive. maxClaims=" + maxClaims);
        }
        if (holder.isBlank() || holder.length() > 200 || holder.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "The holder name must have 1 to 200 characters, and must not be blank or contain control"
                            + " characters. length="
                            + holder.length());
        }
    }

    /**
     * Returns the defaults.
     *
     * @return the options
     */
    public static LockerOptions defaults() {
        return new LockerOptions(
                DEFAULT_LEASE,
                Duration.ofSeconds(5),
                host() + ":" + pid(),
                TimeSource.system(),
                false,
                DEFAULT_UNRENEWED_LEASE,
                WorkerOptions.defaults(),
                ClientSettings.DEFAULT_MAX_CLAIMS);
    }

    /** Only its identity distinguishes a default that the caller copied from 30 seconds that the caller chose. */
    @SuppressWarnings("ReferenceEquality")
    private static Duration unrenewedLeaseFor(Duration lease) {
        return lease == DEFAULT_LEASE ? DEFAULT_UNRENEWED_LEASE : lease;
    }

    private static Duration leaseOn(TimeSource time, Duration lease) {
        return Objects.requireNonNull(time, "time").followsRealTime() ? lease : unrenewedLeaseFor(lease);
    }

    private static String host() {
        String host = System.getenv("HOSTNAME");
        if (host == null || host.isBlank()) {
            try {
                host = InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                return "unknown-host";
            }
        }
        return host.length() > 150 ? host.substring(0, 150) : host;
    }

    private static long pid() {
        return ProcessHandle.current().pid();
    }

    /**
     * Sets the lease of holds that do not set their own. A lease that was copied from {@link #defaults()} remains the
     * default: it is four seconds for holds without renewal, and on a test clock.
     *
     * @param lease the lease, from 100 ms to ten years
     * @return a modified copy
     */
    public LockerOptions withLease(Duration lease) {
        Duration unrenewed = unrenewedLeaseFor(lease);
        return new LockerOptions(
                leaseOn(time, lease), requestTimeout, holder, time, keepsLocks, unrenewed, workers, maxClaims);
    }

    /**
     * Sets how long one request to the backend may take.
     *
     * <p>The timeout also bounds a call that does not wait for a lock, with all its requests and retries together. A
     * call can exceed it by a tenth.
     *
     * <p>A free lock is granted even with a wait of 1 ms, because the client always waits for the response to its first
     * request. For a busy lock, a call may return up to 0.5 s after its wait has ended, and on a store it may still get
     * the lock in that time.
     *
     * <p>An interrupt does not cut a request short. The interrupted call ends at most 0.5 s after its request has been
     * answered or has timed out. After a timeout, it may throw {@code OutcomeUnknownException} instead of
     * {@code InterruptedException}, and leave the thread's interrupt status set.
     *
     * <p>A call can take longer in these cases:
     *
     * <ul>
     *   <li>It takes one more request if it has to open a session, and several if it first connects to the log of
     *       {@code kafka:} or {@code rabbitmq:}.
     *   <li>Asking another client to give back a kept lock adds up to 0.5 s to a {@code tryAcquire}.
     *   <li>After a wait on {@code locker:} has timed out, the client takes up to 1 s to find out who holds the lock.
     *   <li>Each step of a multi-lock can take the whole timeout. After a timeout, the call waits up to 0.5 s for its
     *       releases.
     *   <li>The release of a multi-lock, and closing a client of a store, go on for as long as they make progress.
     *   <li>An {@code acquireAsync} may have to wait behind the client's other acquires.
     * </ul>
     *
     * <p>A login that a driver performs itself must finish within this timeout. Examples are Kerberos, Kafka's OAuth
     * and the login of a {@code DataSource}. Raise the timeout if such a login is slow.
     *
     * @param requestTimeout the request timeout, from 10 ms to ten minutes
     * @return a modified copy
     */
    public LockerOptions withRequestTimeout(Duration requestTimeout) {
        return new LockerOptions(lease, requestTimeout, holder, time, keepsLocks, unrenewedLease, workers, maxClaims);
    }

    /**
     * Sets the name of this client, which other clients see when they wait for its locks.
     *
     * @param holder the name, such as {@code billing on web-2}
     * @return a modified copy
     */
    public LockerOptions withHolder(String holder) {
        return new LockerOptions(lease, requestTimeout, holder, time, keepsLocks, unrenewedLease, workers, maxClaims);
    }

    /**
     * Sets whether the client keeps a lock that it takes repeatedly and that no other client wants; the default is
     * false. Acquires and releases of a kept lock need no request. The client gives the lock back when another client
     * requests it, and 100 ms after its last acquire. If the process dies before that, others wait for one lease
     * although the lock was unused. Another client's {@code tryAcquire} can take half a second, because it recalls the
     * lock.
     *
     * <p>The client <b>begins to keep</b> an exclusive lock when it has acquired it 32 times in a row with the same
     * lease and purpose, and has seen no other waiter for 5 s. Each of those acquires must have taken under 25 ms, and
     * have come within 100 ms of the one before. The client keeps at most 1,024 locks. It also gives a lock back after
     * it has kept it for one second, when it closes, and when the JVM exits normally. It then takes another 32 acquires
     * before it keeps that lock again.
     *
     * <p>The client <b>keeps no lock</b>:
     *
     * <ul>
     *   <li>for {@code acquireAsync}, tickets, semaphores, multi-locks or the command {@code locker};
     *   <li>with {@code maxHold}, {@code holdAtLeast}, {@code withoutRenewal}, an {@code actor}, an attached value, or
     *       a lease over 30 s;
     *   <li>on {@code nis:}, on {@code postgresql:} without {@code LISTEN}, or on a test clock.
     * </ul>
     *
     * <p>{@code inspect().isFree()} is false for a kept lock that nobody uses. To learn whether you can have the lock,
     * try it.
     *
     * <p>Keeping has these <b>further effects</b>:
     *
     * <ul>
     *   <li>On a store, a client that wants a kept lock waits longer than for another lock, because it must recall it
     *       first. Polling, {@code locker wait} and HTTP requests without a wait recall it too. If the lock is in use,
     *       a try or a wait of under 100 ms can take half a second to fail, and may run the holder's
     *       {@code onContended} callback.
     *   <li>On {@code locker:}, {@code tryAcquire} can recall a kept lock only if its user has the right
     *       {@code inspect}. Otherwise it reports the lock as busy.
     *   <li>{@code breakHolds} and {@code locker unlock --force} recall a kept lock first. After a break through the
     *       server's HTTP or gRPC API, the keeping client may begin new holds until it learns of the break.
     *   <li>A lock that has been kept has gaps in its ticket numbers. While the lock is kept, nobody can use its name
     *       for a semaphore.
     *   <li>Other threads of the keeping process can overtake a waiting thread for up to 25 ms. During that time,
     *       {@code inspect()} does not show the thread, and a value that was attached with {@code Duration.ZERO} can
     *       expire as if nobody waited.
     *   <li>The backend's metrics and audit log show up to 1,024 holds as one grant. The client's metrics count each
     *       hold.
     * </ul>
     *
     * @param keepsLocks true to keep locks; false to send every release to the backend
     * @return a modified copy
     */
    public LockerOptions withKeptLocks(boolean keepsLocks) {
        return new LockerOptions(lease, requestTimeout, holder, time, keepsLocks, unrenewedLease, workers, maxClaims);
    }

    /**
     * Sets the clock and the timers, for tests. The client keeps locks only if the clock
     * {@linkplain TimeSource#followsRealTime() follows real time}. On any other clock, the default lease is four
     * seconds.
     *
     * @param time the time source, such as a virtual clock
     * @return a modified copy
     */
    public LockerOptions withTime(TimeSource time) {
        Duration leaseOnClock = Objects.requireNonNull(time, "time").followsRealTime() ? lease : unrenewedLease;
        return new LockerOptions(
                leaseOnClock, requestTimeout, holder, time, keepsLocks, unrenewedLease, workers, maxClaims);
    }

    /**
     * Sets the executor, the concurrency and the time limit for merge workers and single-flight computations.
     *
     * @param workers the worker options, such as {@code WorkerOptions.defaults().withMaxConcurrency(10)}
     * @return a modified copy
     */
    public LockerOptions withWorkers(WorkerOptions workers) {
        return new LockerOptions(lease, requestTimeout, holder, time, keepsLocks, unrenewedLease, workers, maxClaims);
    }

    /**
     * Sets the maximum number of claims that this client may have on a store at a time, whether waiting or granted. Any
     * further claim fails at once with a {@link io.locker.api.LimitReachedException}. Logs and the lock server apply
     * their own limits instead.
     *
     * @param maxClaims the maximum number of claims, at least 1; the default is 150,000
     * @return a modified copy
     */
    public LockerOptions withMaxClaims(int maxClaims) {
        return new LockerOptions(lease, requestTimeout, holder, time, keepsLocks, unrenewedLease, workers, maxClaims);
    }
}
