package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MultiHold;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * A guard in a database: a table with the greatest token of each resource, compared and raised in the same transaction
 * that changes the protected rows.
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * guard.check(connection, "orders/42", hold); // before anything is read
 * ship(connection, "42");
 * connection.commit();
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><b>No older token after a newer one.</b> Of two transactions that checked the same resource, the one with the
 *       lower token never commits after the one with the greater. The second transaction waits in its check until the
 *       first has ended, or until its limit.
 *   <li><b>Stable reads.</b> From the check until the end of the transaction, no other transaction changes the resource
 *       under this guard. That is why the check must come first: data read before it may already be out of date. Use
 *       {@link #checkWithSnapshot} if the transaction may have read something.
 *   <li><b>A bounded table.</b> It has a row for each resource; {@link #cleanUp} removes unused rows, and an older
 *       token is still never accepted.
 * </ul>
 *
 * <p>This requires that every writer of the resource performs the check in the same database, and that a resource is
 * always checked with holds of the same lock. A transaction may check several resources; such transactions should check
 * them in the same order, or the database will report deadlocks. {@link #check(Connection, MultiHold)} uses the order
 * of the names. All locks of one table must come from one store, because all rows share one floor.
 *
 * <h2>Databases and isolation</h2>
 *
 * <p>PostgreSQL, MariaDB, MySQL, SQLite, H2, HSQLDB and Derby are supported, and detected from the connection. So are
 * SQL Server, Oracle and Db2. Other databases are refused, including TiDB, which has no shared row locks.
 *
 * <p>The SQL for SQL Server 2016, Oracle 12.2, Db2 11.1 (Linux, UNIX and Windows) and their later versions has not been
 * run on those servers. On SQL Server, {@code NOCOUNT} must be off.
 *
 * <p>Any isolation level works. With {@code READ COMMITTED} a check waits for the previous one and then continues. With
 * {@code REPEATABLE READ} or {@code SERIALIZABLE} the check, like any update, may instead fail with SQLSTATE 40001 once
 * the other transaction has committed. The caller must roll back, and may retry the transaction from the start as long
 * as the hold is valid. A check reports MariaDB's error 1020, SQL Server's 3960 and ORA-08177 with that state too. On
 * SQLite the check must be the first statement of its transaction.
 *
 * <h2>The limit on a check's wait</h2>
 *
 * <p>A transaction that hangs keeps the row of its resource, even after its hold has ended. A later check waits for
 * that row at most for the wait time with which its hold was acquired, until that hold ends, or for the client's
 * request timeout, whichever comes first. A wait time of zero, as that of a try or of a job's tick, does not count. A
 * check without a hold waits at most five seconds. It then throws {@link GuardTimeoutException}. The guard leaves the
 * transaction's settings as they were.
 *
 * <p>PostgreSQL, H2 and SQLite keep the limit to the millisecond, but wait at least 200 ms, and keep a shorter lock
 * timeout of their own. The other databases round it up to whole seconds. If a hold is broken or its lease expires, a
 * check that has waited for a second is cancelled, except on H2 and SQLite, where it waits for the rest of its limit.
 * Derby ends a wait only by closing the connection.
 *
 * <h2>Frozen transactions</h2>
 *
 * <p>On PostgreSQL, a check ends the session that has its row, and then goes on, if all of this is true:
 *
 * <ul>
 *   <li>The check has a hold, which is valid.
 *   <li>The session is idle in its transaction, and has been since before that hold was granted. So it cannot work for
 *       this hold.
 *   <li>The session has been idle for at least the hold's lease.
 *   <li>The session has logged in as the same user, and that user may call {@code pg_terminate_backend}.
 * </ul>
 *
 * <p>The guard then logs a warning, and tells the client's {@link io.locker.api.LockObserver observers}. It never ends
 * a prepared transaction, nor a session that PostgreSQL does not name. That can be one that has released a savepoint
 * since its check, or has added more than 16 resources. {@link #withEndingFrozenTransactions} turns this off.
 *
 * <h2>Failures</h2>
 *
 * <p>A {@link StaleTokenException} means that nothing was changed by the check: the caller must roll back and stop. An
 * {@link SQLException} means that the token was not accepted: the caller must roll back, and may then retry. A check
 * never ends the transaction, and a database may undo only the failed statement. Oracle does so even after ORA-08177,
 * so a commit would keep the transaction's other changes, unguarded.
 *
 * <p>Instances are immutable, and may be used with any number of threads and connections.
 */
public final class JdbcGuard {
    /** The default name of the table. */
    public static final String TABLE = "locker_guard";

    private static final Pattern NAME = Pattern.compile("([A-Za-z_][A-Za-z0-9_]{0,62}\\.)?[A-Za-z_][A-Za-z0-9_]{0,62}");

    private final String table;
    private final boolean endsFrozenTransactions;

    /** Creates a guard with the table {@value #TABLE}. No I/O. */
    public JdbcGuard() {
        this(TABLE);
    }

    /**
     * Creates a guard with the given table, for example to use one table per lock store. No I/O.
     *
     * @param table letters, digits and underscores, optionally preceded by a schema name and a dot
     * @throws IllegalArgumentException if the table name contains other characters
     */
    public JdbcGuard(String table) {
        this(checkName(table), true);
    }

    private JdbcGuard(String table, boolean endsFrozenTransactions) {
        this.table = table;
        this.endsFrozenTransactions = endsFrozenTransactions;
    }

    /**
     * Returns a guard with the same table that does or does not end frozen transactions on PostgreSQL. No I/O.
     *
     * @param ending whether a check ends the session of a frozen holder, as it does by default
     * @return the guard
     */
    public JdbcGuard withEndingFrozenTransactions(boolean ending) {
        return new JdbcGuard(table, ending);
    }

    boolean endsFrozenTransactions() {
        return endsFrozenTransactions;
    }

    String table() {
        return table;
    }

    private GuardTable tableOn(Connection connection) throws SQLException {
        return new GuardTable(this, Statements.of(connection));
    }

    /** Validates a table name, because it becomes part of SQL statements. */
    static String checkName(String table) {
        if (!NAME.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "A table name must consist of letters, digits, underscores and at most one dot. table=" + table);
        }
        return table;
    }

    /**
     * Creates the table if it does not exist. Several instances may do so at once. If the program lacks the privilege,
     * have an administrator run {@link #script}.
     *
     * @param connection a connection, in auto-commit mode or in a transaction that the caller commits. Some databases,
     *     such as Oracle, commit it at once
     * @throws SQLException if the table cannot be created. In a {@code SERIALIZABLE} transaction, the SQLSTATE may be
     *     40001, as for any statement; the caller must then roll back, and may retry
     */
    public void createTable(Connection connection) throws SQLException {
        tableOn(connection).create();
    }

    /**
     * Returns the statements that create the table, for the database of a connection. Nothing is run.
     *
     * @param connection a connection, used only to identify the database
     * @return the statements, each ending with a semicolon. If the table exists, they do nothing, or fail on Derby,
     *     Oracle and Db2
     * @throws SQLException if the database is not supported
     */
    public String script(Connection connection) throws SQLException {
        return tableOn(connection).script();
    }

    /**
     * Checks that a holder may change a resource in the current transaction. Call this method before the transaction
     * reads or writes the resource. It waits for running transactions that have checked the same resource, within the
     * limit that this class describes.
     *
     * @param connection a connection with auto-commit disabled
     * @param resource the name of the resource to change; usually the name of the lock
     * @param hold the hold of the lock, which must not be shared. The guard checks only its token, not its validity
     * @throws StaleTokenException if a later holder has accessed the resource, or the table has a token of another
     *     store; nothing was changed, and the caller must roll back. To tell which, the guard reads the lock of a valid
     *     hold from its backend
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws IllegalArgumentException if the resource name is invalid or the hold is shared; see
     *     {@link Offer#of(String, Hold)}
     * @throws GuardTimeoutException if another transaction has kept the resource for too long; the caller must roll
     *     back
     * @throws SQLException if a database error occurs; the caller must roll back, and may retry the transaction
     */
    public void check(Connection connection, String resource, Hold hold) throws SQLException {
        Offer offer = Offer.of(resource, hold);
        requireTransaction(connection, offer);
        try {
            tableOn(connection).admit(List.of(offer), List.of(hold));
        } catch (StaleTokenException e) {
            throw GuardTable.explain(e, hold, table);
        }
    }

    /**
     * Does what {@link #check(Connection, String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param connection a connection with auto-commit disabled
     * @param resource the name of the resource
     * @param hold the hold of the lock; must not be shared
     * @throws SQLException if a database error occurs; the caller must roll back, and may retry the transaction
     */
    public void check(Connection connection, LockName resource, Hold hold) throws SQLException {
        check(connection, resource.value(), hold);
    }

    /**
     * Checks each hold of a multi-lock as {@link #check(Connection, String, Hold)} does, for the resource that has the
     * name of its lock, in the order of the names. For every 500 names, it takes one statement on PostgreSQL, and two
     * on MariaDB and MySQL. It has one limit on all of its waits. On MySQL, and with Connector/J, two more statements
     * set and restore the session's timeout.
     *
     * <p>If the database does not say at which row a statement has failed, the message gives the {@code first} and the
     * {@code last} resource of that statement.
     *
     * @param connection a connection with auto-commit disabled
     * @param holds the holds, which must not be shared. The guard checks only their tokens, not their validity
     * @throws StaleTokenException if a later holder has accessed one of the resources; the caller must roll back,
     *     because other tokens may have been recorded
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws IllegalArgumentException if the holds are shared
     * @throws GuardTimeoutException if another transaction has kept a resource for too long; the caller must roll back
     * @throws SQLException if a database error occurs; the caller must roll back, and may retry the transaction
     */
    public void check(Connection connection, MultiHold holds) throws SQLException {
        List<Offer> offers = GuardTable.offersOf(holds.holds());
        requireTransaction(connection, offers.get(0));
        try {
            tableOn(connection).admit(offers, holds.holds());
        } catch (StaleTokenException e) {
            throw GuardTable.explain(e, holds.holds(), table);
        }
    }

    /**
     * Checks that a writer may change a resource in the current transaction, using a token that was received from
     * elsewhere, such as a request.
     *
     * @param connection a connection with auto-commit disabled
     * @param offer the resource and the token
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed, and the caller must
     *     roll back
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; the caller must roll back, and may retry the transaction
     */
    public void check(Connection connection, Offer offer) throws SQLException {
        check(connection, offer, WaitLimit.DEFAULT);
    }

    void check(Connection connection, Offer offer, WaitLimit limit) throws SQLException {
        requireTransaction(connection, offer);
        tableOn(connection).admit(offer, limit);
    }

    /**
     * Checks tokens as {@link #check(Connection, Offer)} does, in a transaction that may already have read something.
     * With {@code REPEATABLE READ}, such a transaction keeps reading from the snapshot of its first read. This method
     * therefore also verifies that the snapshot contains every commit that checked one of the resources.
     *
     * <p>Many offers are checked together, as by {@link #check(Connection, MultiHold)}. On MariaDB and MySQL, the check
     * takes three statements instead of two, and starts the transaction's snapshot if there is none yet.
     *
     * <p>On H2, use {@code SNAPSHOT} or {@code SERIALIZABLE}. Its {@code REPEATABLE READ} takes the snapshot of each
     * table at that table's first use, so the guard's table does not show whether another is out of date.
     *
     * @param connection a connection with auto-commit disabled
     * @param offers the resources and their tokens, in the order in which to check them
     * @throws StaleSnapshotException if the snapshot lacks such a commit; the caller must roll back, and may retry the
     *     transaction
     * @throws StaleTokenException if a later holder has accessed a resource; the caller must roll back
     * @throws IllegalStateException if the connection is in auto-commit mode; nothing was changed
     * @throws SQLException if a database error occurs; the caller must roll back, and may retry the transaction
     */
    public void checkWithSnapshot(Connection connection, List<Offer> offers) throws SQLException {
        if (!offers.isEmpty()) {
            requireTransaction(connection, offers.get(0));
        }
        if (offers instanceof HoldOffers of) {
            tableOn(connection).admitHolds(of.holds, of.waitTime);
        } else {
            tableOn(connection).admitWithSnapshot(offers);
        }
    }

    private static void requireTransaction(Connection connection, Offer offer) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    "A guard must check inside the transaction that makes the change; call setAutoCommit(false) first."
                            + " resource=" + offer.resource());
        }
    }

    /**
     * Returns the greatest token seen for a resource, for display. The result may be out of date immediately.
     *
     * @param connection a connection
     * @param resource the resource
     * @return the token; empty if the resource is not known
     * @throws SQLException if a database error occurs
     */
    public Optional<FencingToken> seen(Connection connection, String resource) throws SQLException {
        OptionalLong seen = tableOn(connection).seen(resource);
        return seen.isPresent() ? Optional.of(new FencingToken(seen.getAsLong())) : Optional.empty();
    }

    /**
     * Does what {@link #seen(Connection, String)} does, for a resource that is named by a {@link LockName}.
     *
     * @param connection a connection
     * @param resource the name of the resource
     * @return the token; empty if the resource is not known
     * @throws SQLException if a database error occurs
     */
    public Optional<FencingToken> seen(Connection connection, LockName resource) throws SQLException {
        return seen(connection, resource.value());
    }

    /**
     * Returns a data source whose connections check the token of a hold automatically.
     *
     * <p>The token is checked before the first statement of each transaction, so that it reads no data that could still
     * change, and again just before the commit, regardless of what the statements in between did. A failed check rolls
     * the transaction back. Outside a transaction, in auto-commit mode, every statement is refused with an
     * {@link SQLException}.
     *
     * <p>The guard cannot detect a transaction that ends without {@link Connection#commit()}, for example by a
     * {@code COMMIT} statement, nor any use of an unwrapped connection. {@link PostgresTrigger} cannot be bypassed in
     * those ways.
     *
     * @param connections the source of connections; any number may be open at a time
     * @param resource the name of the resource to change; usually the name of the lock
     * @param hold the hold for which the connections are used; must not be shared
     * @return a view for this hold alone; it is cheap, need not be closed, and may be used by any thread
     * @throws IllegalArgumentException if the resource name is invalid or the hold is shared; see
     *     {@link Offer#of(String, Hold)}
     */
    public DataSource guard(DataSource connections, String resource, Hold hold) {
        return new GuardedDataSource(connections, guarding(resource, hold));
    }

    /**
     * Does what {@link #guard(DataSource, String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param connections the source of connections
     * @param resource the name of the resource
     * @param hold the hold of the lock; must not be shared
     * @return a view for this hold alone
     */
    public DataSource guard(DataSource connections, LockName resource, Hold hold) {
        return guard(connections, resource.value(), hold);
    }

    /**
     * Does what {@link #guard(DataSource, String, Hold)} does, with {@link #check(Connection, MultiHold)} as its check.
     *
     * @param connections the source of connections
     * @param holds the holds of a multi-lock; must not be shared
     * @return a view for these holds alone
     */
    public DataSource guard(DataSource connections, MultiHold holds) {
        return new GuardedDataSource(connections, guarding(holds));
    }

    /**
     * Returns a view of one connection that checks the token automatically, like {@link #guard(DataSource, String,
     * Hold)}.
     *
     * @param connection the connection; closed by closing the view
     * @param resource the name of the resource to change; usually the name of the lock
     * @param hold the hold for which the connection is used; must not be shared
     * @return the guarded view of the connection
     * @throws IllegalArgumentException if the resource name is invalid or the hold is shared; see
     *     {@link Offer#of(String, Hold)}
     */
    public Connection guard(Connection connection, String resource, Hold hold) {
        return guarding(resource, hold).apply(connection);
    }

    /**
     * Does what {@link #guard(Connection, String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param connection the connection; closed by closing the view
     * @param resource the name of the resource
     * @param hold the hold of the lock; must not be shared
     * @return the guarded view of the connection
     */
    public Connection guard(Connection connection, LockName resource, Hold hold) {
        return guard(connection, resource.value(), hold);
    }

    /**
     * Does what {@link #guard(Connection, String, Hold)} does, with {@link #check(Connection, MultiHold)} as its check.
     *
     * @param connection the connection; closed by closing the view
     * @param holds the holds of a multi-lock; must not be shared
     * @return the guarded view of the connection
     */
    public Connection guard(Connection connection, MultiHold holds) {
        return guarding(holds).apply(connection);
    }

    private UnaryOperator<Connection> guarding(MultiHold holds) {
        String first = Offer.of(holds.holds().get(0)).resource();
        return connection -> GuardedConnection.of(connection, first, inner -> check(inner, holds));
    }

    private UnaryOperator<Connection> guarding(String resource, Hold hold) {
        String valid = Offer.of(resource, hold).resource();
        return connection -> GuardedConnection.of(connection, valid, inner -> check(inner, valid, hold));
    }

    /**
     * Removes the resources that have not been checked recently. The floor of the table rises to the greatest of their
     * tokens. A resource without a row rejects tokens below the floor, so an older token is still never accepted.
     *
     * <p>The floor never passes a token whose check was committed recently. Resources with greater tokens stay until
     * that token has fallen out of use. On MariaDB, MySQL and H2, each repeated check of a token advances the time of
     * its row by at least a second, so a busy row counts as used for that much longer.
     *
     * <p>If only the floor rejects a hold, a check asks the backend, and accepts the hold if it still has its lock. A
     * bare {@link Offer} and the {@link PostgresTrigger} cannot do that. They are rejected needlessly if their holder
     * has committed no check for {@code olderThan}, so choose a long age, such as 30 days.
     *
     * <p><b>Do not clean up if the locks are in several partitions of a log, as on Kafka.</b> Each partition counts its
     * tokens from its own start, so the floor can stay above even the new tokens of another partition for good.
     *
     * <p>On PostgreSQL, MariaDB and MySQL, the clean-up skips locked rows, and waits for a moment in which the floor is
     * free, so no check queues behind it. If there is none in 30 seconds, the floor stays where it is. On every
     * database, it leaves to the next call what other transactions still keep locked. On PostgreSQL above {@code READ
     * COMMITTED}, the check of a resource without a row fails with SQLSTATE 40001 if the floor has risen since its
     * snapshot.
     *
     * @param connections the data source, from which one connection is borrowed; each transaction removes up to 100
     *     resources
     * @param olderThan the minimum time since the last check, on the database's clock; at least one second
     * @return the number of resources removed
     * @throws SQLException if a database error occurs; resources that were already removed stay removed, and a retry is
     *     safe
     */
    public int cleanUp(DataSource connections, Duration olderThan) throws SQLException {
        long seconds = olderThan.toSeconds();
        if (seconds < 1) {
            throw new IllegalArgumentException("olderThan must be at least one second. olderThan=" + olderThan);
        }
        try (Connection connection = connections.getConnection()) {
            AnnotationGuard.Database database = use -> {
                if (connection.isClosed()) { // Derby closes it to end a wait.
                    AnnotationGuard.Database.of(connections).lend(use);
                } else {
                    use.accept(Statements.of(connection));
                }
            };
            return new CleanUp(database, table, seconds).run();
        }
    }
}
