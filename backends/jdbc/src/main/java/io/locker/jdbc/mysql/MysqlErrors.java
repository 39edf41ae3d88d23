package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates errors of the server, the drivers and the network into Locker's exceptions. */
final class MysqlErrors {
    static final int DUPLICATE_KEY = 1062;
    static final int DEADLOCK = 1213;
    static final int READ_ONLY = 1290;
    static final int IN_TRANSACTION = 1568;

    /** The state of an error that Locker raises itself, with a complete message, about a server that it cannot use. */
    static final String UNSUPPORTED = "LK100";

    private static final Set<Integer> NO_WRITES = Set.of(READ_ONLY, 1792, 1836);
    private static final Set<Integer> DENIED = Set.of(1044, 1045, 1130, 1142, 1143, 1227, 1370, 1698);
    private static final Set<Integer> MISSING = Set.of(1146, 1305);

    /** Other errors after which the request is certainly rolled back. */
    private static final Map<Integer, String> SENTENCES = Map.ofEntries(
            Map.entry(1040, "The MySQL server has no connection left for this client; raise max_connections."),
            Map.entry(1049, "The database does not exist on the MySQL server; create it, or name another one."),
            Map.entry(DUPLICATE_KEY, "The row already exists."),
            Map.entry(1114, "The MySQL server is out of disk space; free some space and try again."),
            Map.entry(1205, "The request timed out waiting for another transaction; check for a hung transaction."),
            Map.entry(DEADLOCK, "The request timed out after repeated conflicts with other transactions."),
            Map.entry(IN_TRANSACTION, "The connection has an open transaction; give Locker a DataSource of its own."),
            Map.entry(1665, "Locker cannot write with binlog_format=STATEMENT; set it to ROW or MIXED."));

    private static final Set<Integer> LASTING = Set.of(1049, IN_TRANSACTION, 1665);

    /** Configuration errors that the drivers report with the state of a broken connection. */
    private static final Pattern MISCONFIGURED = Pattern.compile(
            "ssl not enabled|hostname verification failed|self signed|public key|insecure transport",
            Pattern.CASE_INSENSITIVE);

    private final String server;

    MysqlErrors(String server) {
        this.server = server;
    }

    /** Returns the exception for a failed request; {@code changes} is false if nothing can have been changed. */
    LockException translate(SQLException e, boolean changes) {
        int code = e.getErrorCode();
        if (UNSUPPORTED.equals(e.getSQLState())) {
            return BackendUnavailableException.lasting(e.getMessage() + " server=" + server, e);
        }
        String fields = " server=" + server + " code=" + code + " detail="
                + String.valueOf(e.getMessage()).replace('\n', ' ');
        if (changes && !isUndone(e)) {
            return new OutcomeUnknownException(
                    "The MySQL server did not confirm the request, so the change may have been applied or may be"
                            + " applied later." + fields,
                    e);
        }
        if (DENIED.contains(code)) {
            return new NotPermittedException(
                    "The MySQL server denied access; check the user, the password and the grants." + fields, e);
        }
        boolean lasting = LASTING.contains(code)
                || has(e, CertificateException.class)
                || MISCONFIGURED.matcher(String.valueOf(e.getMessage())).find();
        return lasting
                ? BackendUnavailableException.lasting(sentence(e) + fields, e)
                : new BackendUnavailableException(sentence(e) + fields, e);
    }

    private static String sentence(SQLException e) {
        if (isReadOnly(e)) {
            return "The MySQL server is a replica or is read-only; specify the primary or all servers in the address.";
        }
        if (MISSING.contains(e.getErrorCode())) {
            return "One of Locker's tables or procedures is missing; run the script that locker schema prints.";
        }
        if (has(e, UnknownHostException.class)) {
            return "The host name of the MySQL server cannot be resolved.";
        }
        if (has(e, ConnectException.class)) {
            return "Could not connect to the MySQL server; check the host and port, and that the server is running.";
        }
        return isSilence(e)
                ? "The MySQL server did not respond in time."
                : SENTENCES.getOrDefault(e.getErrorCode(), "The request to the MySQL server failed.");
    }

    /** Any other error may have come during or after the commit. */
    static boolean isUndone(SQLException e) {
        int code = e.getErrorCode();
        return isReadOnly(e) || DENIED.contains(code) || MISSING.contains(code) || SENTENCES.containsKey(code);
    }

    static boolean isReadOnly(SQLException e) {
        return NO_WRITES.contains(e.getErrorCode());
    }

    static boolean isDenied(SQLException e) {
        return DENIED.contains(e.getErrorCode());
    }

    static boolean isSilence(SQLException e) {
        return has(e, SocketTimeoutException.class);
    }

    static boolean isSchemaLost(LockException e) {
        return MISSING.contains(code(e));
    }

    /** Returns the server's error code, or zero. */
    static int code(LockException e) {
        return e.getCause() instanceof SQLException cause ? cause.getErrorCode() : 0;
    }

    private static boolean has(Throwable e, Class<? extends Throwable> type) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(20)
                .anyMatch(type::isInstance);
    }
}
