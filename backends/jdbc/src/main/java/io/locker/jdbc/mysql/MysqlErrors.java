package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.Causes;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.RequestRunner;
import io.locker.jdbc.connection.RequestRunner.Fault;
import io.locker.jdbc.connection.SqlFirewall;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Translates errors of the server, the drivers and the network into Locker's exceptions. */
final class MysqlErrors implements RequestRunner.Errors {
    static final int NO_SUCH_DATABASE = 1049;
    static final int DUPLICATE_KEY = 1062;
    static final int NO_SUCH_THREAD = 1094;
    static final int UNKNOWN_VARIABLE = 1193;
    static final int LOCK_WAIT = 1205;
    static final int DEADLOCK = 1213;
    static final int READ_ONLY = 1290;
    static final int PROCEDURE_EXISTS = 1304;
    static final int NO_SUCH_PROCEDURE = 1305;
    static final int EXECUTE_DENIED = 1370;
    static final int IN_TRANSACTION = 1568;
    static final int OUT_OF_RANGE = 1690;

    /** The state of an error that Locker raises itself, with a complete message, about a server that it cannot use. */
    static final String UNSUPPORTED = "LK100";

    private static final Set<Integer> NO_WRITES = Set.of(READ_ONLY, 1792, 1836);

    /**
     * Includes expired passwords (1820, 1862), and accounts that MySQL (3118, 3955) or MariaDB (4151) has locked. For
     * an unknown user, MySQL chooses an authentication plugin at random, which the driver may lack (1251).
     */
    private static final Set<Integer> LOGIN_REFUSED = Set.of(1045, 1130, 1251, 1698, 1820, 1862, 3118, 3955, 4151);

    private static final Set<Integer> NO_PRIVILEGE = Set.of(1044, 1142, 1143, 1227, EXECUTE_DENIED);

    private static final Set<Integer> MISSING = Set.of(1146, NO_SUCH_PROCEDURE);

    private static final String BLOCKED = "The request timed out waiting for a table lock or another transaction; if a"
            + " dump is running, give it --single-transaction, or give Locker a database of its own.";

    private static final String USER_LIMIT =
            "The user has reached a limit on its connections or statements; raise the limits of its account.";

    private static final String OTHER_SERVER = "The request has reached another MySQL server than the last one.";
    private static final String NO_SPACE = "The MySQL server is out of disk space; free some space and try again.";

    /** Other errors after which the request is certainly rolled back. */
    private static final Map<Integer, String> SENTENCES = Map.ofEntries(
            Map.entry(1021, NO_SPACE),
            Map.entry(1040, "The MySQL server has no connection left for this client; raise max_connections."),
            Map.entry(
                    NO_SUCH_DATABASE,
                    "The database does not exist on the MySQL server; create it, or name another one."),
            Map.entry(DUPLICATE_KEY, "The row already exists."),
            Map.entry(1114, NO_SPACE),
            Map.entry(
                    1129,
                    "The MySQL server has blocked this machine after too many broken handshakes; have an administrator"
                            + " run mysqladmin flush-hosts."),
            Map.entry(UNKNOWN_VARIABLE, OTHER_SERVER),
            Map.entry(OUT_OF_RANGE, OTHER_SERVER),
            Map.entry(1203, USER_LIMIT),
            Map.entry(LOCK_WAIT, BLOCKED),
            Map.entry(DEADLOCK, "The request timed out after repeated conflicts with other transactions."),
            Map.entry(1226, USER_LIMIT),
            Map.entry(1412, "One of Locker's tables was replaced during the request."),
            Map.entry(1461, "The MySQL server has too many prepared statements; raise max_prepared_stmt_count."),
            Map.entry(IN_TRANSACTION, "The connection has an open transaction; give Locker a DataSource of its own."),
            Map.entry(1665, "Locker cannot write with binlog_format=STATEMENT; set it to ROW or MIXED."));

    private static final Set<Integer> LASTING = Set.of(NO_SUCH_DATABASE, 1129, IN_TRANSACTION, 1665);

    private static final String REJECTED = "The server rejects Locker's SQL; use MySQL 8.0.29 or MariaDB 10.6 or later,"
            + " without sql_mode=ORACLE, and without a proxy or SQL firewall that refuses stored procedures.";

    /** The SQLSTATE classes of syntax errors and unsupported features. */
    private static final Pattern REJECTING_STATES = Pattern.compile("(42|0A)...");

    /** For how long after a lock timeout a missing response is attributed to the same lock. */
    private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Configuration errors that the drivers report with the state of a broken connection. */
    private static final Pattern MISCONFIGURED = Pattern.compile(
            "ssl not enabled|hostname verification failed|self signed|public key|insecure transport",
            Pattern.CASE_INSENSITIVE);

    private final String server;
    private volatile long blockedUntil = System.nanoTime();

    MysqlErrors(String server) {
        this.server = server;
    }

    String server() {
        return server;
    }

    @Override
    public Fault classify(SQLException e) {
        if (e.getErrorCode() == LOCK_WAIT) {
            blockedUntil = System.nanoTime() + BLOCKED_NANOS;
        }
        if (isReadOnly(e)) {
            return Fault.READ_ONLY;
        }
        if (isDenial(e.getErrorCode())) {
            return Fault.DENIED;
        }
        return isUndone(e) ? Fault.FAILED : Fault.BROKEN;
    }

    private static boolean isDenial(int code) {
        return LOGIN_REFUSED.contains(code) || NO_PRIVILEGE.contains(code);
    }

    @Override
    public LockException notConnected(SQLException e) {
        return failed(e, false);
    }

    @Override
    public LockException failed(SQLException e, boolean changes) {
        int code = e.getErrorCode();
        if (UNSUPPORTED.equals(e.getSQLState())) {
            return BackendUnavailableException.lasting(e.getMessage() + " server=" + server, e);
        }
        String fields = " server=" + server + " code=" + code + " detail="
                + String.valueOf(e.getMessage()).replace('\n', ' ');
        if (SqlFirewall.hasRejected(e)) {
            return SqlFirewall.rejection(fields, e);
        }
        if (changes && !isUndone(e)) {
            return new OutcomeUnknownException(
                    "The MySQL server did not confirm the request, so the change may have been applied or may be"
                            + " applied later." + fields,
                    e);
        }
        if (isDenial(code)) {
            String message = "The MySQL server denied access; check the user, the password and the grants." + fields;
            return LOGIN_REFUSED.contains(code)
                    ? NotPermittedException.refusedLogin(message, e)
                    : new NotPermittedException(message, e);
        }
        boolean lasting = LASTING.contains(code)
                || isUnsupported(e)
                || Causes.include(e, CertificateException.class)
                || MISCONFIGURED.matcher(String.valueOf(e.getMessage())).find();
        return lasting
                ? BackendUnavailableException.lasting(sentence(e) + fields, e)
                : new BackendUnavailableException(sentence(e) + fields, e);
    }

    private String sentence(SQLException e) {
        if (isReadOnly(e)) {
            return "The MySQL server is a replica or is read-only; specify the primary or all servers in the address.";
        }
        if (MISSING.contains(e.getErrorCode())) {
            return "One of Locker's tables or procedures is missing; unless a restore is running, run the script that"
                    + " locker schema prints.";
        }
        if (isUnsupported(e)) {
            return REJECTED;
        }
        if (Causes.include(e, UnknownHostException.class)) {
            return "The host name of the MySQL server cannot be resolved.";
        }
        if (Causes.include(e, ConnectException.class)) {
            return "Could not connect to the MySQL server; check the host and port, and that the server is running.";
        }
        if (Connections.isSilence(e)) {
            // The server needs a second to report a lock wait, and the last heartbeats before a lease ends have less
            // time.
            return System.nanoTime() - blockedUntil < 0 ? BLOCKED : "The MySQL server did not respond in time.";
        }
        return SENTENCES.getOrDefault(e.getErrorCode(), "The request to the MySQL server failed.");
    }

    /** Any other error may have come during or after the commit. */
    private static boolean isUndone(SQLException e) {
        return isKnown(e) || isUnsupported(e);
    }

    private static boolean isKnown(SQLException e) {
        int code = e.getErrorCode();
        return isReadOnly(e) || isDenial(code) || MISSING.contains(code) || SENTENCES.containsKey(code);
    }

    /** Returns whether the server or an SQL firewall cannot run a statement at all. */
    private static boolean isUnsupported(SQLException e) {
        return !isKnown(e)
                && (REJECTING_STATES.matcher(String.valueOf(e.getSQLState())).matches() || SqlFirewall.hasRejected(e));
    }

    /** Returns whether a statement would fail again, because it is unsupported, denied or calls a missing function. */
    static boolean isRejected(SQLException e) {
        return isUnsupported(e) || isDenial(e.getErrorCode()) || MISSING.contains(e.getErrorCode());
    }

    static boolean isReadOnly(SQLException e) {
        return NO_WRITES.contains(e.getErrorCode());
    }

    static boolean isSchemaLost(LockException e) {
        return MISSING.contains(code(e));
    }

    /** Returns whether a procedure is missing, or the user may not execute it. */
    static boolean isProcedureUnusable(LockException e) {
        return code(e) == NO_SUCH_PROCEDURE || code(e) == EXECUTE_DENIED;
    }

    /** Returns whether a request failed for a lock that another connection holds. */
    static boolean isBlocked(LockException e) {
        return code(e) == LOCK_WAIT;
    }

    /** Returns whether a request failed for a limit of the user's account. */
    static boolean isOverUserLimit(LockException e) {
        return USER_LIMIT.equals(SENTENCES.get(code(e)));
    }

    /** Returns the server's error code, or zero. */
    static int code(LockException e) {
        return e.getCause() instanceof SQLException cause ? cause.getErrorCode() : 0;
    }
}
