package io.locker.jdbc.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.concurrent.Throttle;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reinstalls Locker's tables when a running client finds them missing, but not during a restore. A restore drops and
 * creates the same tables, and stops at the first table or row that already exists.
 *
 * <p>From the first error about a missing table, the client only reads the catalog. It continues when the tables are
 * complete, and installs them itself when the catalog has stopped changing. Thread-safe.
 *
 * <p>A new client cannot wait in this way, because it cannot tell a restore from its first use.
 */
public final class SchemaRepair {
    /** How long the catalog must stay unchanged before a client concludes that no restore is running. */
    public static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(SchemaRepair.class.getName());

    /**
     * The state of a database's catalog.
     *
     * @param complete whether Locker's tables are ready for use
     * @param fingerprint a text that changes when any table of the database is created or dropped
     * @param loading whether the server reports activity that is typical of a restore
     */
    public record Catalog(boolean complete, String fingerprint, boolean loading) {}

    /**
     * What a client does about missing tables.
     *
     * @param installs false for a client that only inspects locks
     * @param quietPeriod how long the catalog must stay unchanged
     */
    public record Policy(boolean installs, Duration quietPeriod) {
        public static final Policy INSTALL = new Policy(true, QUIET_PERIOD);
        public static final Policy NEVER_INSTALL = new Policy(false, QUIET_PERIOD);
    }

    /** The tables of one backend. */
    public interface Schema {
        /** Returns whether a request changed nothing because a part of the schema is missing. */
        boolean isMissing(LockException e);

        Catalog inspect();

        /** Creates what is missing. Several clients may do so at once. */
        void install();

        /** Runs before the first request on tables that were restored or installed. */
        default void resume() {}
    }

    /** The latest catalog, and since when its fingerprint and its completeness have been the same. */
    private record Observation(Catalog catalog, long quietSince, long completeSince) {
        Observation next(Catalog latest, long now) {
            boolean quiet = !latest.loading() && latest.fingerprint().equals(catalog.fingerprint());
            return new Observation(latest, quiet ? quietSince : now, catalog.complete() ? completeSince : now);
        }
    }

    private final Schema schema;
    private final boolean installs;
    private final Duration quietPeriod;
    private final Duration settlingPeriod;
    private final Throttle warnings = new Throttle();

    /** Null while the tables are in use. */
    private final AtomicReference<@Nullable Observation> observed = new AtomicReference<>();

    /**
     * Creates an instance.
     *
     * @param settlingPeriod how long to wait after the tables are complete, if a restore may still be replacing others
     */
    public SchemaRepair(Schema schema, Policy policy, Duration settlingPeriod) {
        this.schema = schema;
        installs = policy.installs();
        quietPeriod = policy.quietPeriod();
        this.settlingPeriod = settlingPeriod;
    }

    /** Makes requests wait as they do after a missing table. For a client that opens during a restore. */
    public void awaitRestore() {
        long now = System.nanoTime();
        observed.set(new Observation(new Catalog(false, "", true), now, now));
    }

    /**
     * Runs a request, unless the tables are missing and a restore may be running.
     *
     * @throws BackendUnavailableException in that case; nothing has changed, and a retry is safe
     */
    public <T> T run(Supplier<T> request) {
        if (observed.get() != null) {
            return recover(request, null);
        }
        try {
            return request.get();
        } catch (BackendUnavailableException e) {
            if (!installs || !schema.isMissing(e)) {
                throw e;
            }
            if (warnings.tryAcquire(System.nanoTime())) {
                LOG.log(
                        Level.WARNING,
                        "Locker's tables were dropped or emptied; the client will install them again unless a restore"
                                + " brings them back. detail=" + e.getCause());
            }
            return recover(request, e.getCause());
        }
    }

    private <T> T recover(Supplier<T> request, @Nullable Throwable cause) {
        Catalog catalog = schema.inspect();
        long now = System.nanoTime();
        Observation previous = observed.get();
        Observation latest = previous == null ? new Observation(catalog, now, now) : previous.next(catalog, now);
        observed.set(latest);
        boolean ready = catalog.complete()
                ? now - latest.completeSince() >= settlingPeriod.toNanos()
                : now - latest.quietSince() >= quietPeriod.toNanos();
        if (!ready) {
            throw new BackendUnavailableException(
                    "Locker's tables are missing or being restored; the client will install them once the database"
                            + " has stopped changing, or you can run the script that locker schema prints."
                            + " quietPeriod=" + quietPeriod.toSeconds() + "s",
                    cause);
        }
        NotPermittedException denied = catalog.complete() ? null : tryInstall();
        try {
            schema.resume();
            T result = request.get();
            observed.set(null);
            return result;
        } catch (BackendUnavailableException e) {
            throw denied != null && schema.isMissing(e) ? denied : e;
        }
    }

    /** A user with few privileges may not see all tables in the catalog, so its request can succeed nevertheless. */
    private @Nullable NotPermittedException tryInstall() {
        try {
            schema.install();
            return null;
        } catch (NotPermittedException e) {
            return e;
        }
    }
}
