package io.locker.jdbc.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.sql.SqlFailure;
import io.locker.jdbc.connection.RequestRunner.Fault;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the errors of any driver. Drivers quote their URL, so no message or cause is passed on unredacted. */
public final class SqlErrors implements RequestRunner.Errors {
    private static final String SECRET_VALUE = "(?:password|pwd|secret|token|key)=(\\{[^}]*+}|[^;&]*+)";

    /** The value of a secret property, or a login that ends with {@code @}. */
    private static final Pattern SECRET = Pattern.compile("(?i)" + SECRET_VALUE + "|(?:^oracle:\\w+:|//)([^=]*)@");

    private static final Pattern QUOTED_URL = Pattern.compile("(?i)(jdbc:\\w+:)[^\\s\"]*[;?@=]\\S*|" + SECRET_VALUE);

    public static final SqlErrors OF_DATA_SOURCE = new SqlErrors("a DataSource", "");

    private final String shown;
    private final String url;

    /**
     * Creates a translator.
     *
     * @param shown what messages call the database
     * @param url the URL without {@code jdbc:}; empty if it is not known
     */
    public SqlErrors(String shown, String url) {
        this.shown = shown;
        this.url = url;
    }

    /**
     * A driver that misreads a password quotes pieces of it, and may change their case. If it rejects the URL, the
     * properties after a password may be such pieces too.
     */
    private String withoutSecrets(String text, boolean urlRejected) {
        String rest = url.isEmpty() ? text : text.replace("jdbc:" + url, shown);
        rest = QUOTED_URL.matcher(rest).replaceAll("$1***");
        for (Matcher found = SECRET.matcher(url); found.find(); ) {
            int group = found.group(1) != null ? 1 : 2;
            String secret = urlRejected && group == 1 ? url.substring(found.start(1)) : found.group(group);
            for (String piece : secret.split("[^\\p{L}\\p{N}]+", -1)) {
                if (!piece.isEmpty()) {
                    rest = rest.replaceAll("(?iu)(?<![\\p{L}\\p{N}])" + piece + "(?![\\p{L}\\p{N}])", "***");
                }
            }
        }
        return rest;
    }

    public String server() {
        return "server=" + shown;
    }

    public static boolean isCausedBy(LockException e, SqlFailure kind) {
        return e.getCause() instanceof SQLException cause && SqlFailure.of(cause) == kind;
    }

    @Override
    public Fault classify(SQLException e) {
        return switch (SqlFailure.of(e)) {
            case BROKEN, NO_DATABASE, UNKNOWN_DATABASE, LOGIN_REFUSED -> Fault.BROKEN;
            case READ_ONLY -> Fault.READ_ONLY;
            case DENIED -> Fault.DENIED;
            default -> Fault.FAILED;
        };
    }

    @Override
    public LockException notConnected(SQLException e) {
        SQLException cause = redacted(e);
        return switch (SqlFailure.of(e)) {
            case LOGIN_REFUSED ->
                NotPermittedException.refusedLogin("The database refused the login." + fields(cause), cause);
            case DENIED -> new NotPermittedException("The database refused the login." + fields(cause), cause);
            case FIREWALL -> SqlFirewall.rejection(fields(cause), cause);
            case NO_DATABASE, UNKNOWN_DATABASE, NO_SCHEMA, UNUSABLE ->
                BackendUnavailableException.lasting(
                        "The driver cannot open the database; check the URL." + fields(cause), cause);
            default -> new BackendUnavailableException("Could not connect to the database." + fields(cause), cause);
        };
    }

    /** The database's name has worked before, so the server does not know it only while it restarts. */
    @Override
    public LockException notReconnected(SQLException e) {
        return SqlFailure.of(e) == SqlFailure.UNKNOWN_DATABASE ? failed(e, false) : notConnected(e);
    }

    @Override
    public LockException failed(SQLException e, boolean changes) {
        SQLException cause = redacted(e);
        String fields = fields(cause);
        return switch (SqlFailure.of(e)) {
            case DENIED ->
                new NotPermittedException(
                        "The user lacks a privilege; grant select, insert, update and delete on Locker's table."
                                + fields,
                        cause);
            case FIREWALL -> SqlFirewall.rejection(fields, cause);
            case UNUSABLE, OTHER_CONSTRAINT ->
                BackendUnavailableException.lasting("Locker cannot use this database." + fields, cause);
            case NO_SCHEMA ->
                BackendUnavailableException.lasting(
                        "The schema does not exist; create it, or correct the prefix." + fields, cause);
            case NO_TABLE ->
                new BackendUnavailableException("Locker's table is missing or hidden from this user." + fields, cause);
            case DUPLICATE_KEY, CONFLICT, LOCK_TIMEOUT, READ_ONLY ->
                new BackendUnavailableException(
                        "The database refused a statement, and nothing was changed." + fields, cause);
            default ->
                changes
                        ? new OutcomeUnknownException("A write failed, and may have taken effect." + fields, cause)
                        : new BackendUnavailableException("A request to the database failed." + fields, cause);
        };
    }

    private String fields(SQLException redacted) {
        return " " + server() + " code=" + SqlFailure.code(redacted) + " detail=" + redacted.getMessage();
    }

    /** Returns a copy without secrets and causes. */
    public SQLException redacted(SQLException e) {
        String text = String.valueOf(e.getMessage());
        if (e.getCause() != null && !text.contains(String.valueOf(e.getCause().getMessage()))) {
            text += " (" + e.getCause() + ")";
        }
        text = withoutSecrets(text, SqlFailure.of(e) == SqlFailure.UNUSABLE);
        SQLException copy = new SQLException(text.replaceAll("\\s+", " "), e.getSQLState(), e.getErrorCode());
        copy.setStackTrace(e.getStackTrace());
        return copy;
    }
}
