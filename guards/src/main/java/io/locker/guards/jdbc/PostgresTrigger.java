package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A PostgreSQL trigger that rejects every change to a table unless the transaction has presented a token that is not
 * stale. This includes manual changes, and changes by a program that forgot to check.
 *
 * <p>A transaction presents its token with {@link JdbcGuard#check}, with {@link #show}, or in SQL:
 *
 * <pre>{@code
 * set local locker.token = '1838548192777216000';
 * }</pre>
 *
 * <p>The trigger uses the token that was presented last. A transaction under several locks must present the matching
 * token again before it changes the rows that each lock protects. Otherwise a resource gets the token of another lock,
 * and rejects its rightful holder.
 *
 * <p>The trigger compares and raises the same rows as {@link JdbcGuard}. It does not replace the check at the beginning
 * of a transaction: it fires only with the first change, so what was read before may be out of date. Only the owner of
 * the table and a superuser can bypass it, by disabling it. The trigger cannot verify that a number really is the token
 * of the writer's hold.
 *
 * <p>The trigger waits at most five seconds for another transaction that has the resource. A transaction can choose
 * another limit with {@link #show(Connection, Hold)}, or with {@code set local locker.wait_millis = 2000}; a shorter
 * {@code lock_timeout} stays in force. The change then fails with SQLSTATE 55P03, and with the message of a
 * {@link GuardTimeoutException}. PostgreSQL applies the limit to each transaction that the trigger has to wait for.
 */
public final class PostgresTrigger {
    /** The setting that carries the token of a transaction. */
    public static final String SETTING = "locker.token";

    /**
     * The SQLSTATE of a change that is rejected because a later holder has accessed the resource. Nothing was changed.
     */
    public static final String STALE = "LK001";

    /**
     * The SQLSTATE of a rejected {@code TRUNCATE}, or of a change that is rejected because no token was presented.
     * Nothing was changed.
     */
    public static final String MISSING = "LK002";

    private static final String WAIT = "locker.wait_millis";

    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,40}");

    private PostgresTrigger() {}

    /**
     * Returns the statements that install the trigger on a table. They may be run again, even with another resource,
     * and by several instances at once. The guard's table must be named {@value JdbcGuard#TABLE}, and must already
     * exist in the same schema.
     *
     * <p>If the table has partitions, each is guarded, and cannot be truncated by itself. Partitions that are added
     * later are protected from truncation only if a superuser ran the statements; otherwise, run the statements again
     * after adding a partition.
     *
     * @param table the table to protect; lower-case letters, digits and underscores
     * @param resource an SQL expression for the resource that guards a row {@code r}, such as {@code 'orders/' ||
     *     r.id}, or {@code 'orders'} if one lock protects the whole table. It is inserted into the statements verbatim
     * @return a script for {@code psql}, or for one call of {@link java.sql.Statement#execute(String)}
     * @throws IllegalArgumentException if the table name contains other characters
     */
    public static String script(String table, String resource) {
        if (!NAME.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "A table name must consist of lower-case letters, digits and underscores. table=" + table);
        }
        return template()
                .replace("$protected", table)
                .replace("$guard", JdbcGuard.TABLE)
                .replace("$setting", SETTING)
                .replace("$wait", WAIT)
                .replace("$resource", resource);
    }

    private static String template() {
        try (InputStream in = Objects.requireNonNull(
                PostgresTrigger.class.getResourceAsStream("postgres-trigger.sql"), "postgres-trigger.sql")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Presents a token to the triggers for the rest of the current transaction, without checking it first. This is for
     * a role that may not use the guard's table. A token presented later replaces an earlier one.
     *
     * @param connection a connection with auto-commit disabled
     * @param token the token of the hold
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; nothing was changed
     */
    public static void show(Connection connection, FencingToken token) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    "A token must be presented inside a transaction; call setAutoCommit(false) first. token=" + token);
        }
        set(connection, SETTING, token.toString());
    }

    /**
     * Presents the token of a hold as {@link #show(Connection, FencingToken)} does, and gives the triggers the limit on
     * their wait that {@link JdbcGuard} would have now.
     *
     * @param connection a connection with auto-commit disabled
     * @param hold the hold of the lock
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; nothing was changed
     */
    public static void show(Connection connection, Hold hold) throws SQLException {
        show(connection, hold.token());
        set(connection, WAIT, Long.toString(WaitLimit.of(List.of(hold), null).nanos() / 1_000_000));
    }

    private static void set(Connection connection, String setting, String value) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("select set_config(?, ?, true)")) {
            statement.setString(1, setting);
            statement.setString(2, value);
            statement.execute();
        }
    }
}
