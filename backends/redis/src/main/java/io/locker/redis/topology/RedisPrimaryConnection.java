package io.locker.redis.topology;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.hosts.WritableHosts;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.BrokenConnectionException.DeliveryStatus;
import io.locker.redis.connection.RedisErrors;
import io.locker.redis.connection.RedisErrors.Verdict;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connection to the primary. It reconnects when the connection is lost or the primary changes, and classifies
 * failures.
 */
public final class RedisPrimaryConnection implements AutoCloseable {
    private static final Backoff RETRY = Backoff.ofMillis(5, 200);

    /** A user who really lacks a permission must not cause a new connection with every call. */
    private static final long LOGIN_INTERVAL = TimeUnit.SECONDS.toNanos(5);

    /** Each timeout closes the connection, so many callers whose deadlines differ would reconnect all the time. */
    private static final long RECONNECT_INTERVAL = TimeUnit.SECONDS.toNanos(1);

    private final RedisPrimaryFinder finder;

    private final Listener listener;
    private final long timeout;
    private final TimeSource time;
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile @Nullable FoundPrimary current;

    /** The node that is importing the slot, once a request was redirected there. */
    private volatile @Nullable FoundPrimary receiver;

    /** When a denied request may next replace the connection. */
    private volatile long nextLogin;

    private volatile long connectedAt;

    /** When a connection may replace the one that has timed out. */
    private volatile long nextConnect;

    private volatile boolean closed;

    public RedisPrimaryConnection(RedisPrimaryFinder finder, Listener listener, Duration timeout, TimeSource time) {
        this.finder = finder;
        this.listener = listener;
        this.timeout = timeout.toNanos();
        this.time = time;
        nextLogin = time.nanos();
        nextConnect = nextLogin;
    }

    /** Receives the events that concern the client's other connections too. */
    public interface Listener {
        void primaryFound(HostPort node);

        void timedOut(HostPort node);
    }

    /** Whether a request is safe to repeat after an unknown outcome. */
    public enum Repeatability {
        REPEATABLE,
        ONCE
    }

    /** A request, or several, on one connection. */
    public interface Work<T> {
        T on(FoundPrimary found, long deadline) throws BrokenConnectionException, RedisErrorReplyException;
    }

    /** Connects for the first time, and reports a permanent failure immediately. */
    public RedisServerInfo open() {
        long deadline = time.nanos() + timeout;
        while (true) {
            try {
                return connect(deadline).server();
            } catch (BackendUnavailableException e) {
                if (!(e.getCause() instanceof RedisErrorReplyException)
                        || !mayTryAgain(e)
                        || isTooLate(RETRY.max(), deadline)) {
                    throw e;
                }
                pause(RETRY.max());
            }
        }
    }

    /**
     * Runs work within the request timeout. Retries as long as the failure is transient and has certainly changed
     * nothing.
     *
     * @throws BackendUnavailableException if nothing was changed, or the work is safe to repeat
     * @throws OutcomeUnknownException if something may have been changed, or may be changed later
     */
    public <T> T run(Repeatability effect, Work<T> work) {
        return run(effect, timeout, work);
    }

    /** As {@link #run(Repeatability, Work)}, with another timeout. */
    public <T> T run(Repeatability effect, Duration limit, Work<T> work) {
        return run(effect, limit.toNanos(), work);
    }

    /** Returns the deadline for several runs that share a timeout. */
    public long deadlineAfter(Duration limit) {
        return time.nanos() + limit.toNanos();
    }

    /** Returns the timeout that is left until a deadline. */
    public Duration timeUntil(long deadline) {
        return Duration.ofNanos(deadline - time.nanos());
    }

    private <T> T run(Repeatability effect, long limit, Work<T> work) {
        long deadline = time.nanos() + limit;
        boolean loggedInAgain = false;
        for (int attempt = 1; ; attempt++) {
            LockException failure;
            try {
                FoundPrimary found = connect(deadline);
                try {
                    return follow(work, found, deadline);
                } catch (BrokenConnectionException e) {
                    if (e.kind() == DeliveryStatus.TIMED_OUT) {
                        nextConnect = connectedAt + Math.min(RECONNECT_INTERVAL, limit / 2);
                    }
                    failure = failed(effect, e, found);
                } catch (RedisErrorReplyException e) {
                    failure = refused(effect, e, found);
                    if (!loggedInAgain && retireIfDenied(found, e) && failure.retryIsSafe()) {
                        loggedInAgain = true;
                        continue;
                    }
                }
            } catch (BackendUnavailableException e) {
                failure = e;
            }
            long pause = RETRY.delay(attempt);
            if (!mayTryAgain(failure) || isTooLate(pause, deadline)) {
                throw failure;
            }
            pause(pause);
        }
    }

    /**
     * Replaces a connection whose user may have been rotated away. Returns whether the next attempt has a newer login.
     */
    private boolean retireIfDenied(FoundPrimary found, RedisErrorReplyException refusal) {
        if (!RedisErrors.isDenial(refusal) || !finder.loginMayChange()) {
            return false;
        }
        long now = time.nanos();
        if (now - nextLogin >= 0) {
            found.wire().retire();
            closeReceiver();
            nextLogin = now + LOGIN_INTERVAL;
        }
        return !found.wire().isReady();
    }

    /**
     * Runs work, and follows an ASK redirect. A node that is migrating the slot sends one for moved keys, and changes
     * nothing.
     */
    private <T> T follow(Work<T> work, FoundPrimary found, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        found.wire().beginWork();
        try {
            return work.on(found, deadline);
        } catch (RedisErrorReplyException e) {
            if (!e.is(RedisPrimaryFinder.ASK)) {
                throw e;
            }
            return work.on(receiver(found, e, deadline), deadline);
        } finally {
            found.wire().endWork();
        }
    }

    private FoundPrimary receiver(FoundPrimary found, RedisErrorReplyException refusal, long deadline) {
        HostPort node = RedisPrimaryFinder.pointedTo(found.server().node(), refusal);
        if (!time.take(deadline, connecting)) {
            throw stillConnecting();
        }
        try {
            FoundPrimary known = receiver;
            if (known == null
                    || known.wire().isBroken()
                    || !known.server().node().equals(node)) {
                closeReceiver();
                known = finder.findReceiver(node, deadline);
                receiver = known;
            }
            return known;
        } finally {
            connecting.unlock();
        }
    }

    private void closeReceiver() {
        FoundPrimary known = receiver;
        if (known != null) {
            known.wire().close();
        }
    }

    /** Sends one request that is safe to repeat. */
    public RedisReply ask(RedisRequest request) {
        return run(
                Repeatability.REPEATABLE,
                (found, deadline) -> new RedisReply(found.wire().ask(request, deadline)));
    }

    private boolean isTooLate(long pause, long deadline) {
        return time.nanos() + pause - deadline >= 0;
    }

    /** The last retry after a refusal would have no time to hear the other hosts, and would accept the stale one. */
    private boolean mayTryAgain(LockException failure) {
        return !closed
                && failure instanceof BackendUnavailableException unavailable
                && unavailable.mayPass()
                && !WritableHosts.isRefusal(unavailable);
    }

    private LockException failed(Repeatability effect, BrokenConnectionException fault, FoundPrimary found) {
        if (fault.kind() == DeliveryStatus.NOT_SENT) {
            found.wire().retire();
        } else {
            forget(found);
        }
        if (fault.kind() == DeliveryStatus.TIMED_OUT) {
            listener.timedOut(found.server().node());
        }
        if (effect == Repeatability.ONCE && fault.kind() != DeliveryStatus.NOT_SENT) {
            return new OutcomeUnknownException(
                    fault.kind() == DeliveryStatus.TIMED_OUT
                            ? "Redis did not respond in time. address="
                                    + found.server().node()
                            : "The connection to Redis was lost before the response arrived. address="
                                    + found.server().node() + " detail=" + fault.getCause(),
                    fault);
        }
        return RedisErrors.unreachable(fault, found.server().node());
    }

    private LockException refused(Repeatability effect, RedisErrorReplyException refusal, FoundPrimary found) {
        Verdict verdict = RedisErrors.verdict(refusal);
        if (verdict == Verdict.ELSEWHERE) {
            forget(found);
        }
        HostPort node = found.server().node();
        LockException refused = RedisErrors.refused(refusal, node);
        boolean mayBeHalfDone = verdict == Verdict.UNCLEAR || verdict == Verdict.FORBIDDEN;
        return mayBeHalfDone && effect == Repeatability.ONCE
                ? new OutcomeUnknownException(
                        RedisErrors.message(refusal, node), verdict == Verdict.FORBIDDEN ? refused : refusal)
                : refused;
    }

    /** The server to which there is a connection, if there is one. */
    public Optional<HostPort> server() {
        return Optional.ofNullable(current)
                .filter(found -> !found.wire().isBroken())
                .map(found -> found.server().node());
    }

    /** Leaves the present server for the new primary. If that fails, the next request searches as usual. */
    public void moveTo(HostPort primary) {
        discardIf(node -> !node.equals(primary));
        connect(time.nanos() + timeout, deadline -> finder.findAt(primary, deadline));
    }

    /** Closes the connection if its server matches. The next request connects again. */
    public void discardIf(Predicate<HostPort> matches) {
        FoundPrimary found = current;
        if (found != null && matches.test(found.server().node())) {
            forget(found);
            closeReceiver();
        }
    }

    /** Keeps the connection open, and the list of the cluster's nodes current. Does not block. */
    public void keepAlive() {
        FoundPrimary found = current;
        if (found != null && !found.wire().isBroken()) {
            finder.refreshNodes(found);
            found.wire().keepAlive(timeout);
        }
    }

    private void forget(FoundPrimary found) {
        found.wire().close();
    }

    private FoundPrimary connect(long deadline) {
        return connect(deadline, this::findUnlessTimedOut);
    }

    private FoundPrimary findUnlessTimedOut(long deadline) {
        FoundPrimary last = current;
        if (last != null && time.nanos() - nextConnect < 0) {
            throw new BackendUnavailableException(
                    "Redis did not respond in time to an earlier request. address="
                            + last.server().node(),
                    null);
        }
        return finder.find(deadline);
    }

    private FoundPrimary connect(long deadline, LongFunction<FoundPrimary> search) {
        if (closed) {
            throw closed();
        }
        FoundPrimary found = current;
        if (found != null && found.wire().isReady()) {
            return found;
        }
        if (!time.take(deadline, connecting)) {
            throw stillConnecting();
        }
        try {
            found = current;
            if (found == null || !found.wire().check(deadline)) {
                if (found != null) {
                    found.wire().retire();
                }
                found = search.apply(deadline);
                connectedAt = time.nanos();
                current = found;
                closeReceiver();
                listener.primaryFound(found.server().node());
            }
        } finally {
            connecting.unlock();
        }
        if (closed) {
            found.wire().close();
            throw closed();
        }
        return found;
    }

    private static BackendUnavailableException stillConnecting() {
        return new BackendUnavailableException(
                "Redis cannot be reached. detail=another thread is still trying to connect", null);
    }

    private static BackendUnavailableException closed() {
        return new BackendUnavailableException("The connection to Redis is closed.", null);
    }

    private void pause(long nanos) {
        boolean interrupted = false;
        long end = time.nanos() + nanos;
        for (long left = nanos; left > 0 && !closed; left = end - time.nanos()) {
            LockSupport.parkNanos(this, left);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        FoundPrimary found = current;
        if (found != null) {
            found.wire().close();
        }
        closeReceiver();
    }
}
