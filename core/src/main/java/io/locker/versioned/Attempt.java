package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.spi.TimeSource;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a request, through which a store tells the {@link StoreRunner} what it knows. A store that calls none
 * of these methods is still correct. This class is thread-safe, and does no I/O.
 */
public final class Attempt {
    private static final long MIN_REMAINING = 1_000_000;

    private enum Progress {
        UNSENT,
        SENT,
        ABANDONED
    }

    private final Kind kind;
    private final TimeSource time;
    private final long deadline;
    private final Lane lane;
    private final LoginBackoff logins;
    private final AtomicReference<Progress> progress = new AtomicReference<>(Progress.UNSENT);
    private final AtomicReference<@Nullable Runnable> abort = new AtomicReference<>();
    private volatile @Nullable Supplier<LockException> timeout;
    private volatile @Nullable String secret;
    private volatile boolean loggingIn;
    private volatile boolean routine;

    Attempt(Kind kind, TimeSource time, long deadline, Lane lane, LoginBackoff logins) {
        this.kind = kind;
        this.time = time;
        this.deadline = deadline;
        this.lane = lane;
        this.logins = logins;
    }

    /**
     * Returns the kind of the request.
     *
     * @return the kind
     */
    public Kind kind() {
        return kind;
    }

    /**
     * Returns the time until the caller gives up, as a timeout for the store's library.
     *
     * @return at least one millisecond, because many libraries take zero for no limit
     */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(MIN_REMAINING, deadline - time.nanos()));
    }

    /**
     * Declares that nothing is on its way to the server, as while the store connects. Until the store calls
     * {@link #sending}, which it then must do, a timeout means that nothing was changed.
     */
    public void notSent() {
        progress.compareAndSet(Progress.SENT, Progress.UNSENT);
    }

    /**
     * Declares that the store is about to send the request.
     *
     * @throws BackendUnavailableException if the caller has given up; the store must not send the request
     */
    public void sending() {
        if (progress.compareAndExchange(Progress.UNSENT, Progress.SENT) == Progress.ABANDONED) {
            throw new BackendUnavailableException("The caller gave up before the request was sent.", null);
        }
    }

    /**
     * Returns whether the request may have been sent.
     *
     * @return false only between {@link #notSent} and {@link #sending}
     */
    public boolean isSent() {
        return progress.get() != Progress.UNSENT;
    }

    /**
     * Sets the action that ends the request if the caller times out or the runner closes, such as closing a socket.
     *
     * @param action replaces the previous action. It runs on another thread, possibly just after the request has ended,
     *     or on this thread if the caller has already given up
     */
    public void onAbandon(Runnable action) {
        abort.set(Objects.requireNonNull(action, "action"));
        if (progress.get() == Progress.ABANDONED) {
            takeAbort().ifPresent(Runnable::run);
        }
    }

    /**
     * Sets the message and the cause of a timeout. The runner still decides whether the outcome is unknown.
     *
     * @param failure runs on the caller's thread, and must not block
     */
    public void describeTimeout(Supplier<LockException> failure) {
        timeout = Objects.requireNonNull(failure, "failure");
    }

    /**
     * Marks a failure as routine, such as throttling. The runner repeats the request while time remains, unless it is a
     * write with an unknown outcome.
     *
     * @param failure what the caller gets if the runner does not repeat the request
     * @return that failure, for the store to throw
     */
    public LockException retry(LockException failure) {
        routine = true;
        return failure;
    }

    /**
     * Holds back further requests, as HTTP's {@code Retry-After} demands. A call that cannot wait so long fails at
     * once. Heartbeats pause only if a heartbeat was told to.
     *
     * @param retryAfter the length of the pause, of which the runner honours up to 30 seconds
     */
    public void pause(Duration retryAfter) {
        lane.pause(retryAfter);
    }

    /**
     * Declares that the store is about to log in. After a {@linkplain #loginRefused refusal}, the same secret passes
     * only at intervals that grow from 250 ms to 4 s. Another secret passes at once.
     *
     * @param secret the password or token; null if the store does not know it
     * @throws LockException the last refusal, if the store must not log in now; nothing was changed
     */
    public void loggingIn(@Nullable String secret) {
        logins.check(secret);
        this.secret = secret;
        loggingIn = true;
    }

    /**
     * Reports that the server has refused the secret given to {@link #loggingIn}.
     *
     * @param failure a {@linkplain BackendUnavailableException#refusedLogin refused login}, or another permanent
     *     failure
     * @return that failure, for the store to throw
     */
    public LockException loginRefused(LockException failure) {
        loggingIn = false;
        logins.failed(secret, failure);
        return failure;
    }

    /** Any end but a refusal ends the back-off, so that the client does not report an outage as a refusal. */
    void finish() {
        abort.set(null);
        if (loggingIn) {
            logins.succeeded();
        }
    }

    /** Returns whether the request may have been sent. If it has not, it never will be. */
    boolean abandon() {
        return progress.getAndSet(Progress.ABANDONED) != Progress.UNSENT;
    }

    Optional<Runnable> takeAbort() {
        return Optional.ofNullable(abort.getAndSet(null));
    }

    Optional<LockException> describedTimeout() {
        return Optional.ofNullable(timeout).map(Supplier::get);
    }

    boolean isRoutine() {
        return routine;
    }
}
