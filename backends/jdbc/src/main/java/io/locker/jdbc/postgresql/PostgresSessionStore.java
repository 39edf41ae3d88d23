package io.locker.jdbc.postgresql;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Throttle;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.jdbc.failover.ServerRecordStore;
import io.locker.jdbc.product.PostgresSafeguards;
import io.locker.spi.StoreSessions;
import io.locker.spi.UncontendedRelease;
import io.locker.spi.UnflushedReleases;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The sessions of a PostgreSQL backend, as rows that expire by the server's clock.
 *
 * <p>Heartbeats need their own connection, because the driver does not pipeline.
 */
final class PostgresSessionStore implements StoreSessions {
    /** A quarter of what {@link UnflushedReleases} remembers, so that releases continue during the heartbeat. */
    static final int RELEASES_PER_EARLY_HEARTBEAT = 500;

    private static final String[] NOBODY = {};

    private final PostgresRequestSender calls;
    private final PostgresWakeUps watch;
    private final PostgresRecovery recovery;
    private final PostgresWakeKey key;
    private final ServerConditions conditions;
    private final String renew;
    private final String open;
    private final String beat;
    private final String beatAndCheck;
    private final String earlyBeat;
    private final String end;
    private final String bury;
    private final String findExpired;
    private final Map<String, Unflushed> unflushed = new ConcurrentHashMap<>();
    private volatile boolean hasClosedSession;

    /** One heartbeat in ten seconds also removes expired sessions that no client asks about. */
    private final Throttle sweeps = new Throttle(Duration.ofSeconds(10));

    /** A session's unflushed releases, and how many it has made since an early heartbeat was last considered. */
    private record Unflushed(UnflushedReleases releases, AtomicInteger recent) {}

    PostgresSessionStore(
            PostgresRequestSender calls,
            String schema,
            PostgresWakeUps watch,
            PostgresRecovery recovery,
            ServerConditions conditions) {
        key = watch.key();
        this.conditions = conditions;
        this.recovery = recovery;
        this.calls = calls;
        this.watch = watch;
        open = "select " + schema + ".locker_open(?, ?, ?, ?, ?), " + PostgresWakeKey.column(schema) + ", "
                + PostgresSafeguards.REPLICATED_AND_WARNED;
        renew = "select " + schema + ".locker_beat(?, ?, ?)";
        beat = renew + ", " + PostgresSafeguards.REPLICATED_AND_WARNED;
        beatAndCheck = renew + ", case when set_config('lock_timeout', '50ms', true) is not null then"
                + " array(select u.name from unnest(?::text[], ?::text[]) u (name, marker), " + schema
                + ".locker_read(u.name) r"
                + " where strpos(r.document, u.marker) > 0) end, " + PostgresSafeguards.REPLICATED_AND_WARNED;
        // One scan is far cheaper than a call for each name. But it waits for a locked table before any timeout is set,
        // which a regular heartbeat must not do.
        earlyBeat = renew + ", array(select l.name from (select ?::text[], ?::text[]) u (names, markers), " + schema
                + ".locker_lock l where l.name = any (u.names)"
                + " and strpos(l.document, u.markers[array_position(u.names, l.name)]) > 0), "
                + PostgresSafeguards.REPLICATED_AND_WARNED;
        end = "select " + schema + ".locker_end(?, ?), " + PostgresSafeguards.REPLICATED;
        bury = "select id, " + PostgresSafeguards.REPLICATED + " from " + schema + ".locker_bury(?, ?) id";
        findExpired = "select u.id from unnest(?::text[]) u (id) where not exists (select from " + schema
                + ".locker_session s where s.id = u.id and s.expires_at > clock_timestamp())";
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        if (hasClosedSession && unflushed.isEmpty()) {
            // No heartbeat has checked the connection lately. A query can be repeated on a new one; the insert cannot.
            calls.ask(Purpose.SESSION, (sql, lockTimeoutMillis) -> sql.all(row -> true, "select 1"));
        }
        // Listen before inserting the row, because any client that finds the session may wake it.
        watch.listen(session.id(), listener);
        boolean opened = false;
        try {
            opened = recovery.openSession(() -> calls.changeSession((sql, lockTimeoutMillis) -> sql.one(
                    this::readOpened,
                    open,
                    session.id(),
                    session.timeToLive().toMillis(),
                    ServerRecordStore.holderOf(session),
                    watch.channel(),
                    lockTimeoutMillis)));
        } finally {
            if (!opened) {
                watch.forget(session.id());
            }
        }
        if (!opened) {
            throw new IllegalArgumentException("A session id must not be reused. session=" + session.id());
        }
        unflushed.put(session.id(), new Unflushed(new UnflushedReleases(), new AtomicInteger()));
    }

    private boolean readOpened(ResultSet row) throws SQLException {
        key.set(row.getString(2));
        return row.getBoolean(1);
    }

    /**
     * Lets the session's heartbeats verify an unflushed release; returns false if they cannot, so that it must be
     * flushed.
     */
    boolean confirmLater(UncontendedRelease release) {
        Unflushed own = unflushed.get(release.session());
        if (own == null) {
            return false;
        }
        boolean added = own.releases().add(release);
        if (own.recent().incrementAndGet() == RELEASES_PER_EARLY_HEARTBEAT) {
            DaemonThreads.start("locker-postgresql-confirm", () -> beatEarly(release.session(), own));
        }
        return added;
    }

    /**
     * Makes room for further releases before the next regular heartbeat. It uses a connection for requests, so that it
     * delays no regular heartbeat. One thread at a time runs this for a session.
     */
    private void beatEarly(String session, Unflushed own) {
        int handled;
        do {
            handled = own.recent().get();
            List<UncontendedRelease> pending = own.releases().pending();
            try {
                if (pending.size() >= RELEASES_PER_EARLY_HEARTBEAT / 2 && unflushed.containsKey(session)) {
                    BeatResult result = recovery.withSchema(() -> calls.ask(
                            Purpose.REQUEST,
                            (sql, lockTimeoutMillis) -> sql.unprepared()
                                    .one(
                                            BeatResult::read,
                                            earlyBeat,
                                            session,
                                            false,
                                            lockTimeoutMillis,
                                            names(pending),
                                            markers(pending))));
                    confirm(session, own, pending, result);
                }
            } catch (LockException e) {
                // The releases stay pending. The regular heartbeats check them, and report the failure.
            }
        } while (own.recent().addAndGet(-handled) >= RELEASES_PER_EARLY_HEARTBEAT);
    }

    @Override
    public boolean beat(String session) {
        return beat(session, calls.requestTimeout());
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        boolean sweep = sweeps.tryAcquire(System.nanoTime());
        boolean alive = recovery.withSchema(() ->
                calls.beat((sql, lockTimeoutMillis) -> sendBeat(sql, session, sweep, lockTimeoutMillis), timeout));
        if (!alive) {
            forget(session);
        }
        return alive;
    }

    /** A heartbeat's commit also flushes everything that its statement has seen. */
    private boolean sendBeat(PostgresStatementRunner sql, String session, boolean sweep, int lockTimeoutMillis)
            throws SQLException {
        long begin = System.nanoTime();
        Unflushed own = unflushed.get(session);
        List<UncontendedRelease> pending =
                own == null ? List.of() : own.releases().pending();
        if (own != null && !pending.isEmpty()) {
            try {
                BeatResult result = sql.one(
                        BeatResult::read,
                        conditional(beatAndCheck),
                        session,
                        sweep,
                        lockTimeoutMillis,
                        names(pending),
                        markers(pending));
                confirm(session, own, pending, result);
                return result.alive;
            } catch (SQLException e) {
                // A locked lock table, as during VACUUM FULL, must not end the session.
                boolean timeLeft = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin) < lockTimeoutMillis / 2;
                if (!PostgresErrors.isLockTimeout(e) || !timeLeft) {
                    throw e;
                }
            }
        }
        return sql.one(row -> row.getBoolean(1), conditional(beat), session, sweep, lockTimeoutMillis);
    }

    private String conditional(String heartbeat) {
        return PostgresServerRecord.requiring(conditions.ofHeartbeat(), renew) + heartbeat.substring(renew.length());
    }

    private static String[] names(List<UncontendedRelease> releases) {
        return releases.stream().map(release -> release.name().value()).toArray(String[]::new);
    }

    private static String[] markers(List<UncontendedRelease> releases) {
        return releases.stream().map(UncontendedRelease::marker).toArray(String[]::new);
    }

    /** The heartbeat of a session that is gone writes nothing, and thus flushes nothing. */
    private void confirm(String session, Unflushed own, List<UncontendedRelease> checked, BeatResult result) {
        if (result.alive) {
            own.releases().confirm(checked, result.undone);
        }
        result.undone.forEach(name -> watch.wakeOwn(session, name));
    }

    /** Whether the session lives, and which locks still have a claim that it has released. */
    private record BeatResult(boolean alive, Set<LockName> undone) {
        static BeatResult read(ResultSet row) throws SQLException {
            return new BeatResult(
                    row.getBoolean(1),
                    Arrays.stream(PostgresStatementRunner.texts(row, 2))
                            .map(LockName::new)
                            .collect(Collectors.toSet()));
        }
    }

    private void forget(String session) {
        watch.forget(session);
        unflushed.remove(session);
    }

    @Override
    public void close(String session) {
        hasClosedSession = true;
        forget(session);
        calls.ask(Purpose.SESSION, (sql, lockTimeoutMillis) -> sql.all(row -> true, end, session, lockTimeoutMillis));
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        if (suspects.isEmpty()) {
            return Set.of();
        }
        String[] all = suspects.toArray(NOBODY);
        return new HashSet<>(calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) -> sql.all(row -> row.getString(1), bury, all, lockTimeoutMillis)));
    }

    @Override
    public Optional<Set<String>> findExpired(Set<String> suspects) {
        Object all = suspects.toArray(NOBODY);
        return Optional.of(Set.copyOf(calls.ask(
                Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.all(row -> row.getString(1), findExpired, all))));
    }
}
