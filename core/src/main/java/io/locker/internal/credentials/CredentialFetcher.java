package io.locker.internal.credentials;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a source of credentials on a thread of its own, so that a fetch outlives the attempt that needed it. Callers
 * share the fetch in progress, and a result that came too late for them serves the next one. A caller that finds a
 * fetch past its {@linkplain FetchLimit limit} interrupts it.
 *
 * <p>If a source is slow, its result also serves further callers for up to a minute, while the next fetch runs.
 * Otherwise each connection would have to wait again. This class is thread-safe.
 */
public final class CredentialFetcher<T> {
    private static final long SLOW = Duration.ofSeconds(2).toNanos();
    private static final long MAX_AGE = Duration.ofMinutes(1).toNanos();

    /** What happens if a fetch ignores the interrupt at its limit. */
    public enum IfHung {
        /** Callers keep waiting for it, so the source is never called twice at a time. */
        KEEP,
        /** Another fetch starts. */
        REPLACE
    }

    private final Supplier<T> source;
    private final String lateMessage;
    private final IfHung ifHung;
    private final TimeSource time;
    private volatile long limit = FetchLimit.USUAL.toNanos();

    @GuardedBy("this")
    private @Nullable Fetch running;

    @GuardedBy("this")
    private @Nullable Fetch succeeded;

    /** One call of the source. */
    private final class Fetch {
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final Thread thread = DaemonThreads.create("locker-credentials", this::run);
        private final long startedAt = time.nanos();
        private volatile boolean hasSucceeded;
        private volatile long endedAt;
        private volatile boolean isUsed;

        private void run() {
            try {
                T credentials = source.get();
                hasSucceeded = true;
                ended(this);
                result.complete(credentials);
            } catch (Throwable e) {
                ended(this);
                result.completeExceptionally(new CompletionException(e));
            }
        }

        private T await(long deadline) {
            if (!hasSucceeded && !time.await(deadline, result)) {
                interruptIfOverdue();
                throw late();
            }
            return Futures.join(result);
        }

        private T use(long deadline) {
            T credentials = await(deadline);
            isUsed = true;
            return credentials;
        }

        private boolean interruptIfOverdue() {
            boolean isOverdue = time.nanos() - startedAt >= limit;
            if (isOverdue) {
                thread.interrupt();
            }
            return isOverdue;
        }
    }

    /** Creates a fetcher, whose callers get what the source throws, or the given message if it is late. */
    public CredentialFetcher(Supplier<T> source, String lateMessage, IfHung ifHung, TimeSource time) {
        this.source = source;
        this.lateMessage = lateMessage;
        this.ifHung = ifHung;
        this.time = time;
    }

    /** Waits for the credentials of a client that opens, before its first request, and keeps them for that request. */
    public void prefetch(Duration requestTimeout) {
        limit = FetchLimit.nanos(requestTimeout);
        Fetch fetch = choose();
        fetch.await(FetchLimit.openingDeadline(time, fetch.startedAt, requestTimeout));
    }

    /** Returns the credentials, or throws {@link #late} at the deadline. */
    public T get(long deadline) {
        return choose().use(deadline);
    }

    /**
     * Returns the credentials for a caller that has older ones to fall back on. It waits only until the fetch has taken
     * half of the request timeout, so a source that hangs delays only the first requests.
     */
    public T renew(Duration requestTimeout) {
        Fetch fetch = choose();
        return fetch.use(fetch.startedAt + requestTimeout.toNanos() / 2);
    }

    /** Returns the failure of a caller that cannot wait any longer. */
    public BackendUnavailableException late() {
        return CredentialsDelayed.error(lateMessage, null);
    }

    /** Discards a result that has been used, and returns whether a newer one is ready or being fetched. */
    public synchronized boolean forget() {
        if (succeeded != null && succeeded.isUsed) {
            succeeded = null;
        }
        return isRenewing();
    }

    /** Returns whether a fetch is in progress, or has a result that no caller has taken. */
    synchronized boolean isRenewing() {
        return running != null || (succeeded != null && !succeeded.isUsed);
    }

    private synchronized Fetch choose() {
        Fetch last = succeeded;
        if (last == null || time.nanos() - last.endedAt > MAX_AGE) {
            return joinOrStart();
        }
        long took = last.endedAt - last.startedAt;
        if (last.isUsed && took < SLOW) {
            return joinOrStart();
        }
        if (last.isUsed && time.nanos() - last.endedAt >= took) {
            joinOrStart();
        }
        return last;
    }

    @GuardedBy("this")
    private Fetch joinOrStart() {
        Fetch fetch = running;
        if (fetch == null || (fetch.interruptIfOverdue() && ifHung == IfHung.REPLACE)) {
            fetch = new Fetch();
            fetch.thread.start();
            running = fetch;
        }
        return fetch;
    }

    private synchronized void ended(Fetch fetch) {
        fetch.endedAt = time.nanos();
        if (fetch.equals(running)) {
            running = null;
            succeeded = fetch.hasSucceeded ? fetch : succeeded;
        }
    }
}
