package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.jdbc.connection.RequestRunner;
import io.locker.jdbc.connection.RequestRunner.Fault;
import io.locker.jdbc.connection.SqlFirewall;
import io.locker.jdbc.product.PostgresSafeguards;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * Translates errors of the server, the driver and the network into exceptions that say what is known and what to do.
 */
final class PostgresErrors implements RequestRunner.Errors {
    /** The SQLSTATE of a read-only transaction, as on a standby. */
    static final String STANDBY = "25006";

    /** Locker's own SQLSTATE for a commit whose wait for the synchronous standbys was cut short. */
    static final String UNCONFIRMED = PostgresSafeguards.UNCONFIRMED;

    private static final String OTHER_ISOLATION = "LK001";
    private static final String NO_RIGHT = "42501";

    private static final String MISSING =
            "Locker's tables are missing from this schema, or some of its functions; run locker setup.";
    private static final String EMPTY = "Locker's tables are empty, as after a copy without rows; run locker setup.";
    private static final String REFUSED =
            "The PostgreSQL server denied access; check the user, the password and the server's pg_hba.conf.";
    private static final String ENDED = "The PostgreSQL server ended the connection.";
    private static final String BROKEN =
            "The connection to the PostgreSQL server was lost before the response arrived, so the change may have been"
                    + " applied or may be applied later.";
    private static final String ANYTHING_ELSE = "The request to the PostgreSQL server failed.";

    /** The messages by SQLSTATE. */
    private static final Map<String, String> SENTENCES = Map.ofEntries(
            Map.entry("28P01", REFUSED),
            Map.entry("28000", REFUSED),
            Map.entry(
                    NO_RIGHT,
                    "This user lacks a privilege in the lock database; see the grants in the script that locker schema"
                            + " prints."),
            Map.entry("3D000", "The database does not exist on the PostgreSQL server; create it, or name another one."),
            Map.entry(
                    "53300",
                    "The PostgreSQL server has no connection left for this client; raise max_connections, or use a"
                            + " connection pooler."),
            Map.entry("57P03", "The PostgreSQL server is starting or stopping, and does not accept requests."),
            Map.entry("57P01", ENDED),
            Map.entry("57P02", ENDED),
            Map.entry("57P05", ENDED),
            Map.entry(
                    STANDBY,
                    "The PostgreSQL server is a standby or is read-only; specify the primary or all servers in the"
                            + " address."),
            Map.entry("42P01", MISSING),
            Map.entry("42883", MISSING),
            Map.entry("3F000", MISSING),
            Map.entry("42P10", MISSING), // a restore adds the primary keys last
            Map.entry("23502", EMPTY), // without an epoch, the revision is null
            Map.entry("53100", "The PostgreSQL server is out of disk space; free some space and try again."),
            Map.entry(
                    "55P03",
                    "Other requests blocked this lock for the whole request timeout; check for a hung transaction."),
            Map.entry(
                    "57014",
                    "The PostgreSQL server cancelled the request, possibly because statement_timeout was exceeded."),
            Map.entry(OTHER_ISOLATION, "Locker cannot set READ COMMITTED on these connections."),
            Map.entry(
                    UNCONFIRMED,
                    "The wait for a synchronous standby was cancelled, so the commit may not have been replicated."),
            Map.entry("LK002", "The epochs of this database are exhausted, so tokens cannot increase any further."));

    /** The states after which the server closes the connection, whatever it was doing. */
    private static final Set<String> CONNECTION_CLOSING_STATES = Set.of("57P01", "57P02", "57P04", "57P05", "25P03");

    /** The states after which the same request without a wake-up would also fail, or wait again. */
    private static final Set<String> OF_THE_REQUEST =
            Set.of(STANDBY, OTHER_ISOLATION, "55P03", "57014", "42883", "42P01", "42P10", "3F000");

    private final String server;

    PostgresErrors(String server) {
        this.server = server;
    }

    String server() {
        return server;
    }

    @Override
    public Fault classify(SQLException e) {
        if (isBroken(e)) {
            return Fault.BROKEN;
        }
        if (isStandby(e)) {
            return Fault.READ_ONLY;
        }
        return NO_RIGHT.equals(e.getSQLState()) ? Fault.DENIED : Fault.FAILED;
    }

    @Override
    public LockException notConnected(SQLException e) {
        if (SqlFirewall.hasRejected(e)) {
            return SqlFirewall.rejection(fields(e), e);
        }
        String state = String.valueOf(e.getSQLState());
        String sentence = SENTENCES.get(state);
        if (state.startsWith("28")) {
            return NotPermittedException.refusedLogin(REFUSED + fields(e), e);
        }
        if (state.equals(NO_RIGHT)) {
            return new NotPermittedException(sentence + fields(e), e);
        }
        return PermanentErrorClassifier.unavailable((sentence == null ? ofNetwork(e) : sentence) + fields(e), e);
    }

    private static String ofNetwork(SQLException e) {
        for (Throwable cause : all(e)) {
            if (cause instanceof BackendUnavailableException fromPemSockets) {
                return String.valueOf(fromPemSockets.getMessage());
            }
            if (cause instanceof UnknownHostException) {
                return "The host name of the PostgreSQL server cannot be resolved.";
            }
            if (cause instanceof SocketTimeoutException) {
                return "The PostgreSQL server did not respond in time.";
            }
            if (cause instanceof ConnectException) {
                return "No PostgreSQL server accepts connections at this address; check the host and port, and that"
                        + " the server is running.";
            }
        }
        // A pool throws the same exception when the server is unreachable, but then gives that as the cause.
        if (all(e).stream().anyMatch(SQLTransientConnectionException.class::isInstance)) {
            return "The DataSource had no free connection, possibly because threads hold connections while they"
                    + " acquire locks; enlarge the pool, or give Locker its own pool.";
        }
        return "08001".equals(e.getSQLState())
                ? "No PostgreSQL server accepted the connection in time, or none of them is the primary."
                : "Could not connect to the PostgreSQL server.";
    }

    @Override
    public LockException failed(SQLException e, boolean changes) {
        if (SqlFirewall.hasRejected(e)) {
            return SqlFirewall.rejection(fields(e), e);
        }
        String state = String.valueOf(e.getSQLState());
        String sentence = SENTENCES.getOrDefault(state, ANYTHING_ELSE);
        if (changes && !isUndone(e)) {
            return new OutcomeUnknownException((state.equals(UNCONFIRMED) ? sentence : BROKEN) + fields(e), e);
        }
        if (state.equals(NO_RIGHT)) {
            return new NotPermittedException(sentence + fields(e), e);
        }
        boolean silent = sentence.equals(ANYTHING_ELSE) && isBroken(e);
        return PermanentErrorClassifier.unavailable((silent ? ofNetwork(e) : sentence) + fields(e), e);
    }

    /** Returns an exception with the given message. */
    BackendUnavailableException unavailable(String sentence) {
        return BackendUnavailableException.lasting(sentence + " server=" + server, null);
    }

    /**
     * Returns whether the server itself reported the failure and kept the connection, so that the transaction is
     * certainly rolled back. An error with which it closes the connection may have come after the commit.
     */
    private static boolean isUndone(SQLException e) {
        return !isBroken(e) && (isStandby(e) || all(e).stream().anyMatch(cause -> serverMessage(cause) != null));
    }

    /**
     * Returns whether a request may have failed only because of its wake-up, as happens at the commit when the server's
     * notification queue is full. Nothing was changed in that case.
     */
    static boolean mayBeForWaking(SQLException e) {
        return isUndone(e) && !OF_THE_REQUEST.contains(String.valueOf(e.getSQLState()));
    }

    /** Returns whether the connection is unusable. */
    static boolean isBroken(SQLException e) {
        for (Throwable cause : all(e)) {
            if (cause instanceof IOException) {
                return true;
            }
            String state = cause instanceof SQLException sql ? String.valueOf(sql.getSQLState()) : "";
            if (state.startsWith("08") || CONNECTION_CLOSING_STATES.contains(state)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a request changed nothing because the schema, or the row of its epoch, is missing. */
    static boolean isSchemaLost(LockException e) {
        return e instanceof BackendUnavailableException
                && e.getCause() instanceof SQLException cause
                && Set.of(MISSING, EMPTY).contains(SENTENCES.getOrDefault(String.valueOf(cause.getSQLState()), ""));
    }

    /** Returns whether a request changed nothing because the server refused a call that determines the epoch. */
    static boolean isTimelineHidden(LockException e) {
        ServerErrorMessage message = e.getCause() == null ? null : serverMessage(e.getCause());
        return message != null
                && Set.of("55000", "0A000", "42883", NO_RIGHT).contains(String.valueOf(message.getSQLState()))
                && String.valueOf(message.getWhere()).matches("(?s).*locker_(present_epoch|swap_uncontended).*")
                && !String.valueOf(message.getMessage()).contains("locker_");
    }

    /** Returns whether the server is a standby, so that a new connection may reach the primary instead. */
    static boolean isStandby(SQLException e) {
        return STANDBY.equals(e.getSQLState());
    }

    /** Whether the server gave up waiting for a lock, and changed nothing. */
    static boolean isLockTimeout(SQLException e) {
        return "55P03".equals(e.getSQLState());
    }

    /** Returns whether the transaction did nothing because its isolation level was not READ COMMITTED. */
    static boolean isOtherIsolation(SQLException e) {
        return OTHER_ISOLATION.equals(e.getSQLState());
    }

    private static @Nullable ServerErrorMessage serverMessage(Throwable cause) {
        return cause instanceof PSQLException e ? e.getServerErrorMessage() : null;
    }

    private String fields(SQLException e) {
        ServerErrorMessage message = serverMessage(e);
        String detail = message == null ? e.getMessage() : message.getMessage();
        return " server=" + server + " code=" + e.getSQLState() + " detail="
                + String.valueOf(detail).replace('\n', ' ');
    }

    /** Returns the exception with its causes and its chained exceptions. */
    private static Set<Throwable> all(SQLException e) {
        Set<Throwable> all = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> next = new ArrayDeque<>();
        next.add(e);
        while (!next.isEmpty()) {
            Throwable cause = next.remove();
            if (all.add(cause)) {
                if (cause.getCause() != null) {
                    next.add(cause.getCause());
                }
                if (cause instanceof SQLException sql && sql.getNextException() != null) {
                    next.add(sql.getNextException());
                }
            }
        }
        return all;
    }
}
