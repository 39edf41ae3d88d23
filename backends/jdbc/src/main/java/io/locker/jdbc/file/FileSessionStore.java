package io.locker.jdbc.file;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.jdbc.file.FileDatabase.Durability;
import io.locker.jdbc.file.FileRecordStore.Drawn;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The sessions of the file backend. Each is a row with a heartbeat, and one byte of a file that its process keeps
 * locked.
 *
 * <p>A client that can lock another session's byte knows that its process has ended, and removes the session
 * immediately, unless it has {@linkplain SessionWatchdogs a watchdog}. If the process is alive but frozen, its
 * heartbeat stops, and a client that has observed this for a whole lease removes the session too.
 */
final class FileSessionStore implements StoreSessions {
    /** The number of unused pages that is tolerated, which is a few megabytes. */
    private static final int UNUSED_PAGES = 1_000;

    private static final String OPEN = "insert into locker_session (id, number, beat, time_to_live, opened_at, holder)"
            + " values (?, ?, 0, ?, ?, ?) on conflict (id) do nothing";
    private static final String BEAT = "update locker_session set beat = beat + 1 where id = ?";
    private static final String FIND = "select id, number, beat, time_to_live from locker_session where id = ?";
    private static final String FIND_ALL = "select id, number, beat, time_to_live from locker_session";
    private static final String END = "delete from locker_session where id = ?";
    private static final String END_IF_STILL = "delete from locker_session where id = ? and beat = ?";
    private static final String DROP_WAKES = "delete from locker_wake where session = ?";

    private final FileDatabase database;
    private final SqliteTransactionRunner connection;
    private final FileErrors errors;
    private final FileWakeUpPoller watch;
    private final Path lockFile;
    private final StalledHeartbeatDetector observer;

    /** This client's sessions, and the byte that each keeps locked. */
    private final Map<String, LockedByte> own = new ConcurrentHashMap<>();

    FileSessionStore(FileDatabase database, FileWakeUpPoller watch, Path lockFile, TimeSource time) {
        this.database = database;
        this.connection = database.connection(Durability.SYSTEM);
        this.errors = database.errors();
        this.watch = watch;
        this.lockFile = lockFile;
        this.observer = new StalledHeartbeatDetector(time);
    }

    /** Switches to a replaced database file, unless this client has a session whose heartbeats do that. */
    void followFileIfIdle() {
        if (own.isEmpty()) {
            database.leaveIfReplaced();
        }
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        database.leaveIfReplaced();
        List<LockedByte> taken = new ArrayList<>();
        boolean opened = false;
        try {
            LockedByte locked = connection.write(sql -> record(sql, session, taken));
            own.put(session.id(), locked);
            watch.listen(session.id(), listener);
            opened = true;
        } finally {
            if (!opened) {
                taken.forEach(LockedByte::release);
            }
        }
    }

    private LockedByte record(SqliteStatementRunner sql, NewSession session, List<LockedByte> taken)
            throws SQLException {
        Drawn drawn = Drawn.numbers(sql, 1);
        // Lock the byte before the commit, so that no client ever sees the session without its lock.
        LockedByte locked = lock(drawn.last());
        taken.add(locked);
        long timeToLive = session.timeToLive().toMillis();
        if (sql.change(OPEN, session.id(), drawn.last(), timeToLive, drawn.at(), session.holder()) == 0) {
            throw usedTwice(session);
        }
        return locked;
    }

    private static IllegalArgumentException usedTwice(NewSession session) {
        return new IllegalArgumentException("A session id must not be reused. session=" + session.id());
    }

    @Override
    public boolean beat(String session) {
        database.leaveIfReplaced();
        keepLocked(session);
        boolean alive = repeatable(() -> connection.write(sql -> {
            watch.clean(sql);
            return sql.change(BEAT, session) > 0;
        }));
        if (!alive) {
            leave(session);
        }
        return alive;
    }

    @Override
    public void close(String session) {
        try {
            repeatable(() -> connection.write(sql -> end(sql, session)));
        } finally {
            // Unlock even if the row remains; the next client that checks will then remove it.
            leave(session);
        }
    }

    /** Ends all sessions of this client, and stops using the database. */
    void close() {
        for (String session : own.keySet()) {
            try {
                close(session);
            } catch (BackendUnavailableException e) {
                // Without its lock the session is dead anyway, and the closed client has no caller to notify.
            }
        }
        connection.close();
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        List<Row> rows = connection.read(sql -> {
            List<Row> found = new ArrayList<>();
            for (String suspect : suspects) {
                found.addAll(sql.all(FileSessionStore::row, FIND, suspect));
            }
            return found;
        });
        Set<String> dead = new HashSet<>(suspects);
        rows.forEach(row -> dead.remove(row.id));
        dead.addAll(expireRows(rows));
        dead.forEach(observer::forget);
        return dead;
    }

    /** Removes the sessions whose processes have ended, including those that no client asks about. */
    void sweep() {
        expireRows(connection.read(sql -> sql.all(FileSessionStore::row, FIND_ALL)));
    }

    /** Returns unused pages to the file system, after many locks have been removed. */
    void shrink() {
        long unused = connection.query(sql -> sql.number("pragma freelist_count"));
        if (unused > UNUSED_PAGES) {
            connection.query(sql -> sql.runToEnd("pragma incremental_vacuum(" + UNUSED_PAGES + ")"));
        }
    }

    private Set<String> expireRows(List<Row> rows) {
        if (rows.isEmpty()) {
            return Set.of();
        }
        Set<Long> free = new HashSet<>();
        try {
            SessionFileLocks locks = SessionFileLocks.of(lockFile);
            for (Row row : rows) {
                if (locks.isFree(row.number)) {
                    free.add(row.number);
                }
            }
        } catch (IOException e) {
            throw errors.locksUnavailable(e);
        }
        if (!free.isEmpty()) {
            Set<String> watched = SessionWatchdogs.watchedSessions();
            rows.stream().filter(row -> watched.contains(row.id)).forEach(row -> free.remove(row.number));
        }
        List<Row> over = rows.stream()
                .filter(row ->
                        free.contains(row.number) || observer.isStalled(row.id, row.beat, row.timeToLive.toNanos()))
                .toList();
        return over.isEmpty() ? Set.of() : repeatable(() -> connection.write(sql -> bury(sql, over, free)));
    }

    private static Set<String> bury(SqliteStatementRunner sql, List<Row> over, Set<Long> free) throws SQLException {
        Set<String> dead = new HashSet<>();
        for (Row row : over) {
            // A process that has ended cannot send another heartbeat, but a frozen one may just have resumed.
            if (free.contains(row.number) || sql.change(END_IF_STILL, row.id, row.beat) > 0) {
                end(sql, row.id);
                dead.add(row.id);
            }
        }
        return dead;
    }

    private static boolean end(SqliteStatementRunner sql, String session) throws SQLException {
        sql.change(DROP_WAKES, session);
        return sql.change(END, session) > 0;
    }

    private LockedByte lock(long number) {
        try {
            SessionFileLocks locks = SessionFileLocks.of(lockFile);
            if (!locks.take(number)) {
                throw errors.unavailable(
                        "Another program has locked the new session's byte in the file locker.sessions; end that"
                                + " program.");
            }
            return new LockedByte(locks, number);
        } catch (IOException e) {
            throw errors.locksUnavailable(e);
        }
    }

    /** Locks the byte again if other code has wrongly replaced the file or closed its channel. */
    private void keepLocked(String session) {
        LockedByte locked = own.get(session);
        try {
            if (locked != null && locked.locks != SessionFileLocks.of(lockFile)) {
                own.replace(session, locked, lock(locked.number));
            }
        } catch (IOException e) {
            throw errors.locksUnavailable(e);
        }
    }

    private void leave(String session) {
        watch.forget(session);
        LockedByte locked = own.remove(session);
        if (locked != null) {
            locked.release();
        }
    }

    /** Runs a call that is safe to repeat, and therefore reports an unknown outcome as an ordinary failure. */
    private static <T> T repeatable(Supplier<T> call) {
        try {
            return call.get();
        } catch (OutcomeUnknownException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(row.getString(1), row.getLong(2), row.getLong(3), Duration.ofMillis(row.getLong(4)));
    }

    /** A session's row as it was read. */
    private record Row(String id, long number, long beat, Duration timeToLive) {}

    /** The byte that a session of this client keeps locked. */
    private record LockedByte(SessionFileLocks locks, long number) {

        void release() {
            try {
                locks.release(number);
            } catch (IOException e) {
                // The channel is closed, and the lock with it.
            }
        }
    }
}
