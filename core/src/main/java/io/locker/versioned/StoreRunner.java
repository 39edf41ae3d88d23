package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the requests of one client of a store, each within its timeout. This class is thread-safe.
 *
 * <p>A request runs on one of the runner's threads while its caller waits. So the timeout holds even if a library
 * ignores it, and the library sees neither the caller's interrupt nor its transaction. A request counts towards the
 * limit until it returns, even if its caller has given up, so a server that hangs gets no further connections.
 *
 * <p>A request reports a failure as {@link BackendUnavailableException} or {@link io.locker.api.NotPermittedException}
 * if it certainly changed nothing, and otherwise as {@link OutcomeUnknownException}. The runner never repeats a write
 * with an unknown outcome. It attempts such a read three times, and repeats a request after a {@linkplain Attempt#retry
 * routine failure} while time remains. Any other exception reaches the caller unchanged.
 *
 * <p>A write counts as sent unless the store says otherwise. One atomic state decides between sending and giving up, so
 * a write that was reported as unsent is never sent.
 *
 * <p>The thread of a request that hangs is not interrupted, because that closes the files of an embedded database.
 *
 * <p>The store says which errors are routine. Repeating every failure would delay the report of a server that is down.
 *
 * <p>No store's client library puts a time limit on every wait: name lookups, credentials and blocked socket writes
 * escape their timeouts. That is why each request has its own thread, at the price of two thread switches.
 */
public final class StoreRunner implements AutoCloseable {
    private static final int READ_ATTEMPTS = 3;
    private static final int IDLE_THREAD_SECONDS = 5;

    /** Lets an abort discard dead connections before the caller's next request takes one. */
    private static final Duration ABORT_WAIT = Duration.ofMillis(50);

    /** Closing probably blocks as well if the last request did. */
    private static final Duration SILENT_CLOSE_WAIT = Duration.ofMillis(500);

    /** The kind of a request. */
    public enum Kind {
        /** A request that is safe to repeat. */
        READ,
        /** A request that must not take effect twice. */
        WRITE,
        /** A write that does not wait behind reads and other writes. */
        HEARTBEAT,
        /** A read of the server's time, which heartbeats need. It shares their limit. */
        CLOCK
    }

    private final String threadName;
    private final OpenRequest settings;
    private final int maxRequests;
    private final Lane requests;
    private final Lane heartbeats;
    private final LoginBackoff logins;
    private final ThreadPoolExecutor threads;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean silent;
    private volatile PoolProbe probe;

    /**
     * Creates a runner. Its threads are daemons, which start on demand and end when they are idle.
     *
     * @param name a word for the names of the threads
     * @param request the request timeout and the clock; the address only appears in messages, without secrets
     * @param maxRequests the maximum number of reads and writes in progress
     * @param maxHeartbeats the maximum number of heartbeats in progress; allow for one that hangs on a dead connection
     * @throws IllegalArgumentException if a maximum is not positive
     */
    public StoreRunner(String name, OpenRequest request, int maxRequests, int maxHeartbeats) {
        threadName = "locker-" + name;
        settings = request;
        this.maxRequests = maxRequests;
        requests = new Lane(request, maxRequests);
        heartbeats = new Lane(request, maxHeartbeats);
        logins = new LoginBackoff(request.time());
        threads = DaemonThreads.cachedPool(IDLE_THREAD_SECONDS, DaemonThreads.factory(threadName));
        probe = new PoolProbe(request.time(), heartbeats, 0, deadline -> new CompletableFuture<>());
    }

    /**
     * Protects heartbeats from the dead connections of a pool that the store cannot clear. After an unanswered
     * heartbeat, the next one spends up to half of its time on pings, which run side by side until one ends.
     *
     * @param maxPings the maximum number of pings between two confirmed heartbeats; they count towards no other limit
     * @param ping sends a cheap request that changes nothing; it may block, and its failure is ignored
     */
    public void probePoolWith(int maxPings, Consumer<Attempt> ping) {
        Objects.requireNonNull(ping, "ping");
        probe = new PoolProbe(settings.time(), heartbeats, maxPings, deadline -> {
            Attempt attempt = new Attempt(Kind.READ, settings.time(), deadline, heartbeats, logins);
            return CompletableFuture.runAsync(
                    () -> ping.accept(attempt), task -> DaemonThreads.start(threadName + "-ping", task));
        });
    }

    /**
     * Runs a request that is safe to repeat, within the request timeout.
     *
     * @param <T> the type of the result
     * @param request as for {@link #run}
     * @return the result of the request
     * @throws BackendUnavailableException if the server did not respond; a retry is safe
     */
    public <T> T read(Function<Attempt, T> request) {
        return run(Kind.READ, settings.requestTimeout(), request);
    }

    /**
     * Runs a request. An interrupt does not end the call, and the interrupt status is preserved.
     *
     * @param <T> the type of the result
     * @param kind the kind of the request
     * @param timeout the maximum time for all attempts together
     * @param request sends the request once; it may block, but must not call this runner
     * @return the result of the request
     * @throws BackendUnavailableException if nothing was changed; a retry is safe
     * @throws OutcomeUnknownException if a write may have been applied, or may be applied later
     */
    public <T> T run(Kind kind, Duration timeout, Function<Attempt, T> request) {
        long deadline = settings.time().nanos() + timeout.toNanos();
        boolean isHeartbeat = kind == Kind.HEARTBEAT || kind == Kind.CLOCK;
        Lane lane = isHeartbeat ? heartbeats : requests;
        if (isHeartbeat) {
            probe.beforeHeartbeat(deadline);
        }
        for (int attempts = 1; ; attempts++) {
            Attempt attempt = new Attempt(kind, settings.time(), deadline, lane, logins);
            lane.enter(deadline);
            CompletableFuture<T> response = start(lane, attempt, request);
            lane.await(deadline, response);
            silent = response.isCancelled();
            if (isHeartbeat) {
                probe.afterHeartbeat(response);
            }
            if (response.isCancelled()) {
                throw abandon(attempt);
            }
            try {
                T result = Futures.join(response);
                lane.succeeded();
                return result;
            } catch (LockException e) {
                boolean unanswered = attempt.abandon() && e instanceof OutcomeUnknownException;
                if (unanswered && writes(kind)) {
                    throw e;
                }
                LockException failure = unchanged(e);
                boolean repeats =
                        attempt.isRoutine() || (unanswered && attempts < READ_ATTEMPTS && RetryPolicy.mayPass(failure));
                if (!repeats || !lane.backOff(deadline, attempts)) {
                    throw failure;
                }
            }
        }
    }

    private <T> CompletableFuture<T> start(Lane lane, Attempt attempt, Function<Attempt, T> request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        boolean started = false;
        try {
            threads.execute(() -> {
                try {
                    response.complete(send(lane, attempt, request));
                } catch (Throwable e) {
                    response.completeExceptionally(new CompletionException(e));
                }
            });
            started = true;
            return response;
        } catch (RejectedExecutionException e) {
            throw unavailable("The client is closed.");
        } finally {
            if (!started) {
                lane.leave();
            }
        }
    }

    private static <T> T send(Lane lane, Attempt attempt, Function<Attempt, T> request) {
        try {
            attempt.sending();
            return request.apply(attempt);
        } finally {
            attempt.finish();
            lane.leave();
        }
    }

    private LockException abandon(Attempt attempt) {
        boolean unknown = attempt.abandon() && writes(attempt.kind());
        attempt.takeAbort().ifPresent(abort -> {
            CompletableFuture<?> _ = runOnNewThread(abort, ABORT_WAIT);
        });
        LockException failure = closed.get()
                ? unavailable("The client is closed.")
                : attempt.describedTimeout().orElseGet(() -> unavailable("The store did not respond in time."));
        return unknown
                ? new OutcomeUnknownException(String.valueOf(failure.getMessage()), failure.getCause())
                : unchanged(failure);
    }

    int maxRequests() {
        return maxRequests;
    }

    private static boolean writes(Kind kind) {
        return kind == Kind.WRITE || kind == Kind.HEARTBEAT;
    }

    private static LockException unchanged(LockException failure) {
        return failure instanceof OutcomeUnknownException
                ? new BackendUnavailableException(String.valueOf(failure.getMessage()), failure.getCause())
                : failure;
    }

    private LockException unavailable(String sentence) {
        return new BackendUnavailableException(sentence + " address=" + settings.uri(), null);
    }

    private CompletableFuture<?> runOnNewThread(Runnable action, Duration wait) {
        CompletableFuture<?> done =
                CompletableFuture.runAsync(action, task -> DaemonThreads.start(threadName + "-close", task));
        TimeSource.system().await(TimeSource.system().nanos() + wait.toNanos(), done);
        return done;
    }

    /** Runs an action that closes connections. After the request timeout, it continues in the background. */
    void disconnect(Runnable action) {
        Duration timeout = settings.requestTimeout();
        CompletableFuture<?> done = runOnNewThread(
                action, silent && timeout.compareTo(SILENT_CLOSE_WAIT) > 0 ? SILENT_CLOSE_WAIT : timeout);
        if (done.isDone()) {
            Futures.join(done);
        }
    }

    /** Fails the calls in progress and all later ones, without blocking. A second call does nothing. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            stop();
        }
    }

    /**
     * Closes this runner and then the store's connections, unless the runner is already closed. Blocks for at most the
     * request timeout.
     *
     * @param closeConnections runs on a thread of its own, and may block
     */
    public void close(Runnable closeConnections) {
        if (closed.compareAndSet(false, true)) {
            stop();
            disconnect(closeConnections);
        }
    }

    private void stop() {
        threads.shutdown();
        requests.close();
        heartbeats.close();
    }
}
