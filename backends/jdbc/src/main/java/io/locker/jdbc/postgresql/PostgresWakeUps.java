package io.locker.jdbc.postgresql;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.Backoff;
import io.locker.internal.store.WakeUpMessage;
import io.locker.internal.text.Digests;
import io.locker.jdbc.connection.ConnectionSource.BorrowedConnection;
import io.locker.jdbc.connection.TransactionShield;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Delivers the wake-ups of this client's sessions, from one connection that listens, on one thread.
 *
 * <p>Behind a transaction pooler, notifications never arrive. The client probes for this at the start; if so, its
 * sessions have no channel and get no notifications.
 *
 * <p>The listener uses its own socket class, because pgjdbc otherwise waits a millisecond for further notifications.
 * Each client has its own listener, because static state would outlive its users.
 */
final class PostgresWakeUps {
    private static final int QUIET_MILLIS = 15_000;

    /**
     * A read cannot be ended without breaking its connection; on a connection from the program's pool it is therefore
     * short.
     */
    private static final int SHORT_READ_MILLIS = 200;

    private static final Backoff RECONNECT = Backoff.ofMillis(100, 2_000);

    private final PostgresRequestSender calls;
    private final PostgresWakeKey key;
    private final PostgresEpoch epoch;

    /** An installed {@code locker_tell_signed} may send records only to channels with this suffix. */
    private final String name =
            "locker_" + Long.toHexString(new SecureRandom().nextLong() | Long.MIN_VALUE) + "_signed";

    private final Map<String, WakeListener> sessions = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable BorrowedConnection> listening = new AtomicReference<>();
    private final Thread thread = DaemonThreads.create("locker-postgresql-listen", this::run);
    private volatile boolean started;
    private volatile boolean suspended;
    private volatile boolean closed;

    PostgresWakeUps(PostgresRequestSender calls, PostgresWakeKey key, PostgresEpoch epoch) {
        this.calls = calls;
        this.key = key;
        this.epoch = epoch;
    }

    /** Returns the channel for notifying this client; null if notifications do not reach it. */
    @Nullable
    String channel() {
        return started ? name : null;
    }

    void listen(String session, WakeListener listener) {
        sessions.put(session, listener);
        if (suspended) {
            suspended = false;
            LockSupport.unpark(thread);
        }
    }

    /** Makes the thread give up its connection after the current read, until the next session opens. */
    void suspend() {
        suspended = true;
    }

    void forget(String session) {
        sessions.remove(session);
    }

    /** Wakes a session of this client without the server. */
    void wakeOwn(String session, LockName lock) {
        WakeListener listener = sessions.get(session);
        if (listener != null) {
            listener.wake(lock);
        }
    }

    /** Returns the key that signs the records in wake-ups. */
    PostgresWakeKey key() {
        return key;
    }

    /** Starts listening, and returns whether notifications reach this client. */
    boolean start() {
        return calls.usesProgramsConnections() ? TransactionShield.call(this::probeAndStart) : probeAndStart();
    }

    private boolean probeAndStart() {
        BorrowedConnection loan = calls.openToKeep();
        boolean heard = false;
        boolean usable = false;
        try {
            heard = new NotificationProbe(calls, loan.connection(), name).succeeds();
            usable = true;
        } catch (SQLException e) {
            throw calls.errors().failed(e, false);
        } finally {
            if (!heard) {
                loan.end(usable);
            }
        }
        if (heard) {
            listening.set(loan);
            started = true;
            thread.start();
        }
        return heard;
    }

    private void execute(Connection connection, String command) throws SQLException {
        connection.setNetworkTimeout(
                Runnable::run, (int) Math.max(1, calls.requestTimeout().toMillis()));
        try (Statement statement = connection.createStatement()) {
            statement.execute(command + " \"" + name + "\" " + PostgresDialect.comment(connection));
        }
    }

    /** Waits for notifications, at most for the given time. */
    static PGNotification[] notifications(Connection connection, int millis) throws SQLException {
        PGNotification[] heard = connection.unwrap(PGConnection.class).getNotifications(millis);
        return heard == null ? new PGNotification[0] : heard;
    }

    private void run() {
        int failures = 0;
        while (!closed) {
            BorrowedConnection loan = listening.get();
            try {
                if (suspended) {
                    leave(stopListening(loan));
                    while (suspended && !closed) {
                        LockSupport.park(this);
                    }
                } else if (loan == null || loan.isReplaced()) {
                    listenOnNewConnection();
                    failures = 0;
                } else {
                    awaitNotifications(loan);
                }
            } catch (SQLException | LockException e) {
                // Waiters poll meanwhile, and their own requests report the failure.
                leave(false);
                LockSupport.parkNanos(this, RECONNECT.delay(++failures));
            }
        }
        leave(stopListening(listening.get()));
    }

    /** Reports a gap, unless the previous connection listened until the new one took over. */
    private void listenOnNewConnection() throws SQLException {
        BorrowedConnection next = calls.openToKeep();
        BorrowedConnection previous = listening.getAndSet(next);
        boolean seamless;
        try {
            execute(next.connection(), "listen");
        } finally {
            seamless = stopListening(previous);
            if (previous != null) {
                previous.end(seamless);
            }
        }
        if (!seamless) {
            sessions.values().forEach(WakeListener::gap);
        }
    }

    private void awaitNotifications(BorrowedConnection loan) throws SQLException {
        int millis = calls.usesProgramsConnections() ? SHORT_READ_MILLIS : QUIET_MILLIS;
        for (int waited = 0; waited < QUIET_MILLIS; waited += millis) {
            PGNotification[] heard = notifications(loan.connection(), millis);
            deliver(heard);
            if (heard.length > 0 || closed || loan.isReplaced()) {
                return;
            }
        }
        // Only a request can tell a silently dropped connection from a quiet one.
        execute(loan.connection(), "listen");
    }

    private void deliver(PGNotification[] heard) {
        for (PGNotification notification : heard) {
            deliver(notification.getParameter());
        }
    }

    private void deliver(String payload) {
        int space = payload.indexOf(' ');
        WakeListener listener = space < 0 ? null : sessions.get(payload.substring(0, space));
        if (listener != null) {
            try {
                WakeUpMessage message = WakeUpMessage.parse(payload.substring(space + 1), key.get(), Digests::sha256);
                LockRecord record = message.record();
                if (record != null) {
                    epoch.observe(record.revision());
                }
                message.deliverTo(listener);
            } catch (IllegalArgumentException e) {
                // Any database user may send a notification with any payload.
            }
        }
    }

    /** Restores the connection, and returns whether it has stopped listening and has no pending notifications. */
    private boolean stopListening(@Nullable BorrowedConnection loan) {
        if (loan == null) {
            return false;
        }
        try {
            execute(loan.connection(), "unlisten");
            deliver(notifications(loan.connection(), 1));
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private void leave(boolean usable) {
        BorrowedConnection loan = listening.getAndSet(null);
        if (loan != null) {
            loan.end(usable);
        }
    }

    /**
     * Ends the thread. It gets a moment to return a connection of the program's pool intact; any other connection is
     * aborted.
     */
    void close() {
        closed = true;
        sessions.clear();
        LockSupport.unpark(thread);
        if (calls.usesProgramsConnections()) {
            try {
                thread.join(SHORT_READ_MILLIS + calls.requestTimeout().toMillis() / 5);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        leave(false);
    }
}
