package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.driver.BackendAdapter;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.driver.PartitionRouter;
import io.locker.driver.SessionDriver;
import io.locker.driver.SessionPool;
import io.locker.hold.LockFailureTranslator;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.failure.ColdCall;
import io.locker.internal.failure.RetryPolicy;
import io.locker.internal.failure.SlowStart;
import io.locker.internal.store.ValueSwap;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.spi.Backend;
import io.locker.statemachine.StateMachineLimits;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The backend as the locks of one client use it: opens sessions, inspects locks, and knows whether it responds. */
final class ClientBackend {
    private static final String LOGGER = "io.locker.holds";

    private final ClientContext client;
    private final Backend opened;
    private final PartitionRouter router;
    private final SessionPool sessions;
    private final SlowStart.@Nullable Phase firstCalls;
    private final Executor logs;
    private final LongAdder answers = new LongAdder();
    private final Throttle throttle = new Throttle();
    private final RefusedGrants refusedGrants = new RefusedGrants();
    private volatile boolean reached;

    /** Whether a call other than an acquire has succeeded, and so has loaded the code that such calls need. */
    private volatile boolean hasRead;

    ClientBackend(
            ClientContext client,
            Backend opened,
            PartitionRouter router,
            SessionPool sessions,
            SlowStart.@Nullable Phase firstCalls) {
        this.opened = opened;
        this.client = client;
        this.router = router;
        this.sessions = sessions;
        this.firstCalls = firstCalls;
        logs = client.threads()::log;
    }

    /** Begins an acquire, whose session must also open within its lease; null if the client is warm. */
    @Nullable
    ColdCall beginIfCold(AcquireOptions options) {
        Duration lease = client.leaseOf(options);
        return beginIfCold(lease.compareTo(client.requestTimeout()) < 0 ? lease : client.requestTimeout());
    }

    private @Nullable ColdCall beginIfCold(Duration timeout) {
        return firstCalls == null ? null : firstCalls.begin(timeout, logs);
    }

    void markWarm() {
        if (firstCalls != null) {
            firstCalls.end();
        }
    }

    /** Makes a call that is safe to repeat, and repeats it if a {@linkplain SlowStart slow start} makes it fail. */
    <T> T repeatIfCold(Supplier<T> call) {
        T result = ColdCall.run(hasRead ? null : beginIfCold(client.requestTimeout()), () -> {
            client.requireOpen();
            return call.get();
        });
        hasRead = true;
        return result;
    }

    /** Returns the live session for claims on a lock, opening one if necessary. */
    SessionDriver openSession(LockName name, Duration lease) {
        return openSession(name, lease, lease);
    }

    /** Returns the live session for claims on a lock with the given options, opening one if necessary. */
    SessionDriver openSession(LockName name, AcquireOptions options) {
        Duration lease = client.leaseOf(options);
        boolean counts = options.leaseLengthensPause() || lease.compareTo(client.lease()) <= 0;
        return openSession(name, lease, counts ? lease : client.lease());
    }

    private SessionDriver openSession(LockName name, Duration lease, Duration grantPause) {
        SessionDriver session = sessions.open(router.of(name), lease, grantPause);
        markReached();
        return session;
    }

    /** Reads how long the backend of a lock still grants nothing. */
    Duration remainingPause(LockName name) {
        return repeatIfCold(() -> router.of(name).remainingPause(name));
    }

    /** Notes that the backend has responded. */
    void markReached() {
        if (!reached) {
            reached = true;
        }
    }

    boolean hasLockTable() {
        return router.any().hasLockTable();
    }

    boolean isClaimed(LockName name) {
        return router.of(name).isClaimed(name);
    }

    int maxTries() {
        return router.any().maxTries();
    }

    /** Throws if a lock table would refuse that many more holds of a session with this lease. No I/O. */
    void requireRoomInTables(List<LockName> names, Duration lease) {
        if (!router.any().hasLockTable()) {
            return;
        }
        Map<BackendAdapter, Integer> claims = new HashMap<>();
        names.forEach(name -> claims.merge(router.of(name), 1, Integer::sum));
        for (SessionDriver session : sessions.sessions()) {
            if (session.lease().equals(lease)) {
                claims.computeIfPresent(
                        session.adapter(),
                        (table, wanted) -> wanted + session.holds().size());
            }
        }
        int needed = Collections.max(claims.values());
        int limit = StateMachineLimits.defaults().session().claims();
        if (needed > limit) {
            throw new LimitReachedException("The multi-lock would give the client too many locks with one lease, so it"
                    + " took none; use fewer names, or release other locks. name="
                    + names.get(0).value() + " names="
                    + names.size() + " needed=" + needed + " limit=" + limit);
        }
    }

    /** Submits a break, with the listener for its result. */
    ClaimHandle breakHolds(
            LockName name, LockOperation.BreakHolds operation, BiConsumer<ClaimHandle, ClaimUpdate> listener) {
        client.requireOpen(name);
        return router.of(name)
                .breakHolds(name, () -> repeatIfCold(() -> openSession(name, client.lease())), operation, listener);
    }

    LockInfo inspect(LockName name) {
        client.requireOpen(name);
        return repeatIfCold(() -> inspectOnce(name));
    }

    private LockInfo inspectOnce(LockName name) {
        return request(name, () -> router.of(name).inspect(name));
    }

    /** Reads a lock for a change of its value; empty if the backend has no swaps. */
    Optional<ValueSwap.Reading> readForSwap(LockName name) {
        return router.of(name).hasLockTable()
                ? Optional.empty()
                : repeatIfCold(() -> request(name, () -> router.of(name).readForSwap(name)));
    }

    /** Reads a lock that another client has just used, if that makes the next claim cheaper. */
    void prepareClaim(LockName name) {
        if (router.of(name).guessesVersions()) {
            inspect(name);
        }
    }

    /** Sends a request about a lock, and names the lock in its failure. */
    <T> T request(LockName name, Supplier<T> request) {
        client.requireOpen(name);
        try {
            return request.get();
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

    RefusedGrants refusedGrants() {
        return refusedGrants;
    }

    /** Counts the claims that the backend has granted, queued or found busy. */
    LongAdder answers() {
        return answers;
    }

    /**
     * Returns whether the client has reached a backend whose outages it retries. Joining a long log can take many
     * request timeouts, so progress counts before any session is open.
     */
    boolean wasReached() {
        if (!reached && (hasRead || opened.wasReached() || router.hasBegunToJoin())) {
            reached = true;
        }
        return reached && client.policies().retriesOutages();
    }

    /** Logs a failure that a waiter retries. All waiters of the client share one rate limit. */
    void logRetry(RuntimeException failure) {
        if (!RetryPolicy.isInterrupt(failure)
                && throttle.tryAcquire(client.time().nanos())) {
            String message = "A lock request failed; the caller keeps waiting while the client retries. cause="
                    + failure.getMessage();
            client.threads().log(() -> System.getLogger(LOGGER).log(Level.WARNING, message));
        }
    }
}
