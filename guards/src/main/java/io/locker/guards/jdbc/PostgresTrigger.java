package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import io.locker.guards.Offer;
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
 * <h2>Which token applies to a row</h2>
 *
 * <p>The trigger compares each row with the token that the transaction has presented for that row's resource. A check
 * presents a token for the resource that it checks, and a hold for the resource that has the name of its lock. For any
 * other resource, the trigger uses the token that was presented last. So a transaction under several locks must check
 * each resource under the name that the trigger uses. Otherwise that resource gets the token of another lock, and
 * rejects its rightful holder.
 *
 * <h2>The limit on the wait</h2>
 *
 * <p>The trigger waits at most five seconds for another transaction that has the resource. The change then fails with
 * SQLSTATE 55P03, and with the message of a {@link GuardTimeoutException}. A transaction can choose another limit with
 * {@link #show(Connection, Hold)}, or with {@code set local locker.wait_millis = 2000}; a shorter {@code lock_timeout}
 * stays in force. PostgreSQL applies the limit to each transaction that the trigger has to wait for.
 *
 * <h2>What the trigger cannot do</h2>
 *
 * <p>The trigger compares and raises the same rows as {@link JdbcGuard}. It does not replace the check at the beginning
 * of a transaction: it fires only with the first change, so what was read before may be out of date. Only the owner of
 * the table and a superuser can bypass it, by disabling it. The trigger cannot verify that a number really is the token
 * of the writer's hold.
 *
 * <h2>Truncation and partitions</h2>
 *
 * <p>The trigger rejects every {@code TRUNCATE} of the table or of one of its partitions, even with a valid token.
 * After you add a partition, run the script again, so that this also holds for the new partition. If a superuser ran
 * the script, it protects new partitions automatically. The trigger does not check the detaching or dropping of a
 * partition, or the truncating of a partition that is a foreign table. Nor does it check writes to child tables
 * ({@code INHERITS}), unless you run the script for each of them.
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

    /** The table {@code o} of some offers; the lines of their resources, and of their tokens. */
    static final String OFFERS =
            "unnest(string_to_array(?, chr(10)), string_to_array(?, chr(10))::bigint[]) as o (resource, token)";

    /** An expression that presents the column {@code token} for the column {@code resource}, and yields a number. */
    static final String SHOW = showExpression();

    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,40}");

    private PostgresTrigger() {}

    /** The setting has a line for each resource and token, the latest first. No name contains a control character. */
    private static String showExpression() {
        String line = "concat(chr(10), resource, chr(9), token, chr(9))";
        String setting = settingOf("resource");
        return "length(set_config('" + SETTING + "', token::text, true)) + length(set_config(" + setting + ", concat("
                + line + ", replace(current_setting(" + setting + ", true), " + line + ", '')), true))";
    }

    /**
     * Returns an expression for the name of the setting that has a resource's token. A single setting would be copied
     * and searched for each row, and one for each resource would stay in the session's memory.
     */
    private static String settingOf(String resource) {
        return "concat('locker.tokens_', abs(hashtext(" + resource + ") % 64))";
    }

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
                .replace("$tokens", settingOf("wanted"))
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
     * a role that may not use the guard's table. It applies to the resources that have no token of their own, until
     * another token is presented.
     *
     * @param connection a connection with auto-commit disabled
     * @param token the token of the hold
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; nothing was changed
     */
    public static void show(Connection connection, FencingToken token) throws SQLException {
        requireTransaction(connection, token);
        set(connection, SETTING, token.toString());
    }

    /**
     * Presents the token of a hold as {@link #show(Connection, FencingToken)} does, and also for the resource that has
     * the name of its lock. It gives the triggers the limit on their wait that {@link JdbcGuard} would have now.
     *
     * @param connection a connection with auto-commit disabled
     * @param hold the hold of the lock
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; nothing was changed
     */
    public static void show(Connection connection, Hold hold) throws SQLException {
        showHolds(connection, List.of(hold));
    }

    /**
     * Presents each hold of a multi-lock as {@link #show(Connection, Hold)} does.
     *
     * @param connection a connection with auto-commit disabled
     * @param holds the holds of the locks
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; nothing was changed
     */
    public static void show(Connection connection, MultiHold holds) throws SQLException {
        showHolds(connection, holds.holds());
    }

    static void show(Statements statements, List<Offer> offers) throws SQLException {
        for (Batch batch : Batch.split(offers)) {
            statements.query(1, "select " + SHOW + " from " + OFFERS, batch.lines(Offer::resource), batch.tokenLines());
        }
    }

    private static void showHolds(Connection connection, List<Hold> holds) throws SQLException {
        requireTransaction(connection, holds.getFirst().token());
        show(
                Statements.of(connection),
                holds.stream().map(hold -> new Offer(hold.name(), hold.token())).toList());
        set(connection, WAIT, Long.toString(WaitLimit.of(holds, null).nanos() / 1_000_000));
    }

    private static void requireTransaction(Connection connection, FencingToken token) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    "A token must be presented inside a transaction; call setAutoCommit(false) first. token=" + token);
        }
    }

    private static void set(Connection connection, String setting, String value) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("select set_config(?, ?, true)")) {
            statement.setString(1, setting);
            statement.setString(2, value);
            statement.execute();
        }
    }
}
