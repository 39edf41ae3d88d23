package io.locker.spring.boot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BatchingStore;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.RecordListing;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreProfile;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A store that is not always open: it may have been down when the application started, and it is closed while it is
 * idle in a stopped context. Each request then tries to open it, until one succeeds.
 */
final class LazyStore implements StoreBackend, BatchingStore {
    private static final Logger LOG = System.getLogger(LazyStore.class.getName());

    /** What the client assumes of a store that is down. It adopts the real limits with its first session. */
    private static final Capabilities ASSUMED = new Capabilities(
            Set.of(Capability.FENCED, Capability.FIFO, Capability.SHARED, Capability.STORE_TIME),
            Duration.ofMillis(500),
            64 << 20);

    private final Supplier<StoreBackend> opener;
    private final LockerOptions options;
    private final BooleanSupplier contextStopped;
    private final Capabilities capabilities;
    private final boolean hasGlobalRevisions;
    private final StoreSessions sessions = new Sessions();

    private volatile boolean wasReached;

    @GuardedBy("this")
    private CompletableFuture<StoreBackend> attempt;

    @GuardedBy("this")
    private boolean closed;

    /** Wraps a store that is open, or that is down if {@code first} is null. */
    LazyStore(
            @Nullable StoreBackend first,
            Supplier<StoreBackend> opener,
            LockerOptions options,
            BooleanSupplier contextStopped) {
        this.opener = opener;
        this.options = options;
        this.contextStopped = contextStopped;
        capabilities = first == null ? ASSUMED : first.capabilities();
        wasReached = first != null;
        hasGlobalRevisions = first != null && first.hasGlobalRevisions();
        attempt = first == null ? notOpen() : CompletableFuture.completedFuture(first);
    }

    /** Opens a store, or returns null if it is down. A lasting failure, such as a wrong password, is thrown. */
    static @Nullable StoreBackend openUnlessDown(Supplier<StoreBackend> opener) {
        try {
            return opener.get();
        } catch (BackendUnavailableException e) {
            if (!e.mayPass()) {
                throw e;
            }
            LOG.log(
                    Level.WARNING,
                    "Locker is starting without its backend; lock requests fail until the backend is reachable. why="
                            + e.getMessage());
            return null;
        }
    }

    private static CompletableFuture<StoreBackend> notOpen() {
        return CompletableFuture.failedFuture(new IllegalStateException("The backend is not open."));
    }

    @Override
    public Capabilities capabilities() {
        return ifOpen().map(StoreBackend::capabilities).orElse(capabilities);
    }

    @Override
    public boolean wasReached() {
        return wasReached;
    }

    @Override
    public boolean hasGlobalRevisions() {
        return hasGlobalRevisions;
    }

    @Override
    public StoreProfile profile() {
        return ifOpen().map(StoreBackend::profile).orElse(StoreProfile.DEFAULT);
    }

    @Override
    public LockRecord read(LockName name) {
        return store().read(name);
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        return store().readAll(names);
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return store().post(name, requests, wake);
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return store().compareAndSet(swap);
    }

    @Override
    public SwapResult release(UncontendedRelease release) {
        return store().release(release);
    }

    @Override
    public int maxBatch() {
        return ifOpen().orElse(null) instanceof BatchingStore batching ? batching.maxBatch() : 1;
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        return store() instanceof BatchingStore batching
                ? batching.writeAll(writes)
                : Collections.nCopies(writes.size(), Outcome.LEFT_OUT);
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        return store().names(prefix, after, limit);
    }

    @Override
    public Optional<RecordListing> listing() {
        return store().listing();
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void close() {
        CompletableFuture<?> _ = markClosed().thenAccept(StoreBackend::close);
    }

    private Optional<StoreBackend> ifOpen() {
        CompletableFuture<StoreBackend> last = lastAttempt(false);
        return last.isDone() && !last.isCompletedExceptionally() ? Optional.of(last.join()) : Optional.empty();
    }

    /** Not every store closes all its connections when it is suspended, so a stopped context closes the store. */
    @Override
    public void suspend() {
        if (contextStopped.getAsBoolean()) {
            CompletableFuture<?> _ = lastAttempt(true).thenAccept(StoreBackend::close);
        } else {
            ifOpen().ifPresent(StoreBackend::suspend);
        }
    }

    private synchronized CompletableFuture<StoreBackend> lastAttempt(boolean forget) {
        CompletableFuture<StoreBackend> last = attempt;
        if (forget) {
            attempt = notOpen();
        }
        return last;
    }

    private StoreBackend store() {
        CompletableFuture<StoreBackend> opening = currentAttempt();
        if (!options.time()
                .await(options.time().nanos() + options.requestTimeout().toNanos(), opening)) {
            throw new BackendUnavailableException(
                    "The backend did not open within the request timeout. timeout="
                            + DurationText.of(options.requestTimeout()),
                    null);
        }
        try {
            return opening.join();
        } catch (CompletionException e) {
            throw new BackendUnavailableException(
                    "The backend could not be opened. why=" + e.getMessage(), e.getCause());
        }
    }

    private synchronized CompletableFuture<StoreBackend> currentAttempt() {
        if (!closed && attempt.isCompletedExceptionally()) {
            attempt = CompletableFuture.supplyAsync(this::open, task -> DaemonThreads.start("locker-open", task));
        }
        return attempt;
    }

    /** A few SQL databases have no usable clock, and the client must not go on assuming one. */
    private StoreBackend open() {
        StoreBackend store = opener.get();
        if (capabilities.has(Capability.STORE_TIME) && !store.capabilities().has(Capability.STORE_TIME)) {
            store.close();
            throw BackendUnavailableException.lasting(
                    "This database must be reachable when the application starts; remove locker.fail-fast=false.",
                    null);
        }
        wasReached = true;
        return store;
    }

    private synchronized CompletableFuture<StoreBackend> markClosed() {
        closed = true;
        return attempt;
    }

    private final class Sessions implements StoreSessions {
        @Override
        public void open(NewSession session, WakeListener listener) {
            store().sessions().open(session, listener);
        }

        @Override
        public boolean beat(String session) {
            return store().sessions().beat(session);
        }

        @Override
        public boolean beat(String session, Duration timeout) {
            return store().sessions().beat(session, timeout);
        }

        @Override
        public void close(String session) {
            store().sessions().close(session);
        }

        @Override
        public Set<String> bury(Set<String> suspects) {
            return store().sessions().bury(suspects);
        }

        @Override
        public Optional<Set<String>> findExpired(Set<String> suspects) {
            return store().sessions().findExpired(suspects);
        }

        @Override
        public boolean detectsExpiryOnFirstCheck() {
            return store().sessions().detectsExpiryOnFirstCheck();
        }

        @Override
        public Liveness observedLiveness(String session) {
            return store().sessions().observedLiveness(session);
        }
    }
}
