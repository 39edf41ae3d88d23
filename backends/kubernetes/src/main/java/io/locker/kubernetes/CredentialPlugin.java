package io.locker.kubernetes;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.credentials.CredentialsDelayed;
import io.locker.internal.credentials.FetchLimit;
import io.locker.internal.credentials.SpareCredentials;
import io.locker.kubernetes.LoginSource.Identity;
import io.locker.kubernetes.PluginRun.Command;
import io.locker.kubernetes.PluginRun.Credential;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a credential plugin has returned, and decides when it runs again. One run at a time serves all callers.
 * Expiry is judged by the API server's clock. This class is thread-safe, and never waits while it holds its monitor.
 *
 * <p>A plugin gets no input, and renews ahead of the expiry. Otherwise it could keep a heartbeat waiting while a lease
 * runs out.
 *
 * <p>If the judgement of the expiry is wrong, a 401 runs the plugin.
 */
final class CredentialPlugin implements AutoCloseable {
    /** The plugin runs in the background this long before the expiry, so that no heartbeat waits for it. */
    private static final Duration RENEW_AHEAD = Duration.ofMinutes(1);

    /** The pause between runs that bring no usable credential. Plugins often return their cached one to the end. */
    private static final long PAUSE = Duration.ofSeconds(10).toNanos();

    private static final SpareCredentials<PluginRun> SPARES = new SpareCredentials<>(PluginRun::abort);

    private final TimeSource time;
    private final Duration timeout;

    @GuardedBy("this")
    private @Nullable PluginRun run;

    @GuardedBy("this")
    private @Nullable Command command;

    @GuardedBy("this")
    private @Nullable Credential credential;

    @GuardedBy("this")
    private long startedAt;

    @GuardedBy("this")
    private boolean isRefused;

    @GuardedBy("this")
    private boolean isClosed;

    @GuardedBy("this")
    private Instant serverTime = Instant.EPOCH;

    @GuardedBy("this")
    private long serverTimeAt;

    CredentialPlugin(OpenRequest request) {
        time = request.time();
        timeout = request.requestTimeout();
        serverTimeAt = time.nanos();
    }

    /** Returns the credentials of a command. It waits for the plugin only if there are none, or they have expired. */
    Identity identity(Command wanted) {
        long deadline = deadline();
        PluginRun needed = runFor(wanted);
        if (!isUsable()) {
            time.await(deadline, needed.result());
        }
        Credential known = latest();
        return (known != null ? known : resultOf(needed)).identity();
    }

    /** The first run precedes all requests, so their timeout does not apply to it. */
    private synchronized long deadline() {
        return run == null ? FetchLimit.openingDeadline(time, time.nanos(), timeout) : time.nanos() + timeout.toNanos();
    }

    private synchronized PluginRun runFor(Command wanted) {
        if (run == null) {
            run = SPARES.take(wanted).orElse(null);
            command = wanted;
            startedAt = time.nanos();
        }
        if (run == null || !wanted.equals(command)) {
            credential = null;
            return start(wanted);
        }
        Credential known = latest();
        boolean isDue = known == null || expiresBy(known, time.nanos() + RENEW_AHEAD.toNanos());
        boolean hasJustExpired = known != null && expiresBy(known, time.nanos()) && !expiresBy(known, startedAt);
        return run.result().isDone() && (hasJustExpired || (isDue && hasPaused())) ? start(wanted) : run;
    }

    /**
     * Waits for other credentials than those that the server has refused. If it refuses those too, they stay for a
     * while, because some plugins sign a new token for an unknown user as often as they are asked.
     */
    void replace(Identity refused) {
        PluginRun needed = runAfterRefusal(refused);
        if (needed != null) {
            time.await(deadline(), needed.result());
            try {
                resultOf(needed);
            } catch (BackendUnavailableException e) {
                // The plugin has worked before, so its identity provider may only be unreachable.
                throw CredentialsDelayed.error(String.valueOf(e.getMessage()), null);
            }
        }
    }

    private synchronized @Nullable PluginRun runAfterRefusal(Identity refused) {
        Credential known = latest();
        if (run == null
                || command == null
                || (known != null && !known.identity().equals(refused))) {
            return null;
        }
        boolean mayRun = run.result().isDone() && (!isRefused || hasPaused());
        isRefused = true;
        return mayRun ? start(command) : run;
    }

    /** Records that the server has accepted a request at the given time of its clock. */
    synchronized void accepted(Instant at) {
        isRefused = false;
        serverTime = at;
        serverTimeAt = time.nanos();
    }

    /** Describes the run in progress, if there is one. */
    synchronized Optional<BackendUnavailableException> describeDelay() {
        return Optional.ofNullable(run).filter(last -> !last.result().isDone()).map(PluginRun::unfinished);
    }

    @GuardedBy("this")
    private PluginRun start(Command wanted) {
        if (isClosed) {
            throw new BackendUnavailableException("The client is closed.", null);
        }
        PluginRun next = new PluginRun(wanted);
        run = next;
        command = wanted;
        startedAt = time.nanos();
        TimeSource.Timer limit = time.at(
                startedAt + FetchLimit.nanos(timeout),
                () -> DaemonThreads.start("locker-kubernetes-plugin", next::abort));
        CompletableFuture<?> _ = next.result().whenComplete((result, failure) -> limit.cancel());
        DaemonThreads.start("locker-kubernetes-plugin", next::run);
        return next;
    }

    private synchronized @Nullable Credential latest() {
        if (run != null && run.result().isDone() && !run.result().isCompletedExceptionally()) {
            credential = run.result().join();
        }
        return credential;
    }

    private synchronized boolean isUsable() {
        Credential known = latest();
        return known != null && !expiresBy(known, time.nanos());
    }

    @GuardedBy("this")
    private boolean expiresBy(Credential known, long nanos) {
        return known.expiry().isBefore(serverTime.plusNanos(nanos - serverTimeAt));
    }

    @GuardedBy("this")
    private boolean hasPaused() {
        return time.nanos() - startedAt >= PAUSE;
    }

    private static Credential resultOf(PluginRun run) {
        if (!run.result().isDone()) {
            throw run.unfinished();
        }
        try {
            return run.result().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BackendUnavailableException cause ? cause : e;
        }
    }

    @Override
    public void close() {
        PluginRun last;
        synchronized (this) {
            boolean isUntried = !isClosed && !isRefused && serverTime.equals(Instant.EPOCH) && latest() != null;
            if (isUntried && run != null && command != null) {
                SPARES.leave(command, run, time);
            }
            isClosed = true;
            last = run;
        }
        if (last != null) {
            last.abort();
        }
    }
}
