package io.locker.jdbc.postgresql;

import io.locker.api.LockName;
import io.locker.internal.setup.UpgradableSchema;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.PauseSeekingStore;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SwapRequest;
import io.locker.jdbc.failover.FailoverPause;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import io.locker.spi.UncontendedRelease;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Locks in a PostgreSQL database, for any number of processes on any machines. */
final class PostgresBackend implements StoreBackend, BatchingStore, PauseSeekingStore, UpgradableSchema {

    /*
     * Every request is one call of a function in the database, so that it is one round trip and one transaction;
     * schema.sql explains the functions. Requests share a few connections. Heartbeats have one of their own, because a
     * client that cannot get one through loses everything it holds. One more connection listens.
     */

    private static final Duration POLL_INTERVAL_WITH_WAKE_UPS = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL_WITHOUT_WAKE_UPS = Duration.ofMillis(100);

    /** The capabilities that need a total order over all locks, or a server that notices when a process dies. */
    private static final Set<Capability> UNSUPPORTED =
            EnumSet.of(Capability.DEADLOCK_SEARCH, Capability.CRASH_DETECTION);

    /** More than the document of a lock with the maximum number of claims and waiters. */
    private static final int MAX_DOCUMENT = 64 << 20;

    private final PostgresRequestSender calls;
    private final PostgresSchema tables;
    private final PostgresRecordStore store;
    private final PostgresWakeUps watch;
    private final PostgresSessionStore sessions;
    private final PostgresRecovery recovery;
    private final FailoverPause pause;
    private final StoreSessions watchedSessions;
    private final Capabilities capabilities;

    private PostgresBackend(
            PostgresRequestSender calls,
            PostgresOptions options,
            PostgresSchema tables,
            boolean optionalFunctions,
            Policy policy) {
        String schema = PostgresSchema.quoted(options.schema());
        this.calls = calls;
        PostgresWakeKey key = new PostgresWakeKey();
        PostgresEpoch epoch = new PostgresEpoch(calls, schema);
        recovery = new PostgresRecovery(tables, epoch, policy);
        pause = new FailoverPause(
                new PostgresServerRecord(calls, options.schema(), recovery),
                options.maxGrantPause(),
                calls.requestTimeout(),
                TimeSource.system());
        store = new PostgresRecordStore(calls, schema, optionalFunctions, key, pause);
        watch = new PostgresWakeUps(calls, key, epoch);
        boolean woken = options.listening() && watch.start();
        this.tables = tables;
        sessions = new PostgresSessionStore(calls, schema, watch, recovery, pause);
        watchedSessions = pause.watch(sessions);
        Set<Capability> can = EnumSet.complementOf(EnumSet.copyOf(UNSUPPORTED));
        if (!woken) {
            can.remove(Capability.PUSH);
        }
        Duration lookAgain = options.lookAgain();
        if (lookAgain == null) {
            lookAgain = woken ? POLL_INTERVAL_WITH_WAKE_UPS : POLL_INTERVAL_WITHOUT_WAKE_UPS;
        }
        capabilities = new Capabilities(can, lookAgain, MAX_DOCUMENT);
    }

    /** Opens the backend and everything that it needs, so that a problem is reported immediately. */
    static PostgresBackend open(
            ConnectionSource connections, PostgresOptions options, String shown, Duration requestTimeout) {
        return open(connections, options, shown, requestTimeout, Policy.INSTALL);
    }

    /** Opens a backend with the given policy for missing tables. */
    static PostgresBackend open(
            ConnectionSource connections,
            PostgresOptions options,
            String shown,
            Duration requestTimeout,
            Policy policy) {
        PostgresRequestSender calls = new PostgresRequestSender(connections, new PostgresErrors(shown), requestTimeout);
        // Options do not show whether the default was set.
        boolean namesSchema =
                !options.schema().equals(PostgresOptions.defaults().schema());
        return open(calls, options, new StoreName(options.schema(), namesSchema), policy);
    }

    /** Opens a backend, which owns the sender. After a failure, the sender is closed. */
    static PostgresBackend open(PostgresRequestSender calls, PostgresOptions options, StoreName store, Policy policy) {
        boolean opened = false;
        try {
            calls.findOutWhetherDirect();
            PostgresSchema schema = new PostgresSchema(store, calls);
            StoreSurvey survey = schema.survey();
            survey.require(StoreKind.NATIVE, policy);
            survey.warnOfOtherSchemas(StoreKind.NATIVE);
            PostgresBackend backend;
            if (!policy.installs()) {
                schema.requireExisting();
                backend = new PostgresBackend(calls, options, schema, schema.hasOptionalFunctions(), policy);
            } else if (schema.prepareUnlessRestoring()) {
                backend = new PostgresBackend(calls, options, schema, schema.prepareOptionalFunctions(), policy);
            } else {
                backend = new PostgresBackend(calls, options, schema, false, policy);
                backend.recovery.awaitRestore();
            }
            opened = true;
            return backend;
        } finally {
            if (!opened) {
                calls.close();
            }
        }
    }

    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public LockRecord read(LockName name) {
        return pause.mark(recovery.record(() -> store.read(name)));
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        return recovery.records(() -> store.readAll(names)).stream()
                .map(pause::mark)
                .toList();
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return pause.mark(recovery.record(() -> store.post(name, requests, wake)));
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return swap(swap, true);
    }

    @Override
    public SwapResult release(UncontendedRelease release) {
        return swap(release.swap(), mustFlush(release));
    }

    private SwapResult swap(Swap swap, boolean flush) {
        return pause.swap(swap, () -> recovery.swap(() -> store.compareAndSet(swap, flush)), this::read);
    }

    @Override
    public void lookForPause() {
        pause.look();
    }

    @Override
    public int maxBatch() {
        return store.maxBatch();
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        long deadline = calls.deadline();
        List<SwapRequest> requests = writes.stream()
                .map(write -> new SwapRequest(write.swap(), mustFlush(write.release()), deadline))
                .toList();
        return pause.writeAll(
                writes, () -> Outcome.byPosition(recovery.swaps(() -> store.writeAll(requests)), writes.size()));
    }

    private boolean mustFlush(@Nullable UncontendedRelease release) {
        return release == null || !sessions.confirmLater(release);
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        return recovery.withSchema(() -> store.names(prefix, after, limit));
    }

    @Override
    public boolean hasGlobalRevisions() {
        return true;
    }

    @Override
    public List<String> outdatedParts() {
        return tables.outdatedParts();
    }

    @Override
    public void upgrade() {
        tables.upgrade();
    }

    @Override
    public void suspend() {
        watch.suspend();
        calls.closeIdleConnections();
    }

    @Override
    public StoreSessions sessions() {
        return watchedSessions;
    }

    @Override
    public void close() {
        watch.close();
        calls.close();
    }
}
