package io.locker.guards.jdbc;

import io.locker.api.Hold;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** What the attribute {@code guard} of an annotation does in any framework. Not public API. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class AnnotationGuard {
    /** What to tell the caller of a {@link StaleSnapshotException}. */
    public static final String STALE_SNAPSHOT =
            "The transaction's snapshot is older than the previous holder's commit, so the method could lose an"
                    + " update; retry the whole transaction, put @Locked on the method that begins it, or use READ"
                    + " COMMITTED instead of REPEATABLE READ.";

    private static final int NAMES_IN_MESSAGE = 10;

    private final Supplier<JdbcGuard> guard;

    /** What creates the table again, for each data source or connection factory in which this guard has done so. */
    private final Map<Object, Runnable> creations = new ConcurrentHashMap<>();

    private final Map<Object, DailyCleanUp> cleanUps = new ConcurrentHashMap<>();

    /** Works with a connection that it does not close. */
    public interface Use {
        /**
         * Does the work.
         *
         * @param connection the connection
         * @throws SQLException if the database fails
         */
        void accept(Statements connection) throws SQLException;
    }

    /** Lends a connection that is in none of the application's transactions, and commits its work. */
    public interface Database {
        /**
         * Runs work on such a connection.
         *
         * @param use the work
         * @throws SQLException if the database fails
         */
        void lend(Use use) throws SQLException;

        /**
         * {@return the database behind a data source}
         *
         * @param source the data source
         */
        static Database of(DataSource source) {
            return use -> {
                try (Connection connection = source.getConnection()) {
                    use.accept(Statements.of(connection));
                    if (!connection.getAutoCommit()) {
                        connection.commit();
                    }
                }
            };
        }
    }

    /**
     * Creates an instance. No I/O.
     *
     * @param guard supplies the application's guard, once that is needed
     */
    public AnnotationGuard(Supplier<JdbcGuard> guard) {
        this.guard = guard;
    }

    private GuardTable tableOn(Statements connection) throws SQLException {
        return new GuardTable(guard.get(), connection);
    }

    /**
     * Checks the tokens of a call and the snapshot of its transaction.
     *
     * @param source the data source of the connection
     * @param connection the connection
     * @param holds the holds of the call
     * @param waitTime what is left of the call's wait time; null if it has none
     * @return false if the connection is in no transaction, so that nothing was checked
     * @throws SQLException if the database fails
     */
    public boolean checkIfInTransaction(
            Object source, Connection connection, List<Hold> holds, @Nullable Duration waitTime) throws SQLException {
        if (connection.getAutoCommit()) {
            return false;
        }
        runRepairing(
                source,
                Statements.of(connection),
                holds,
                () -> guard.get().checkWithSnapshot(connection, new HoldOffers(holds, waitTime)));
        return true;
    }

    /**
     * Does the same on a connection of R2DBC.
     *
     * @param source the factory of the connection
     * @param connection a connection that is in a transaction
     * @param holds the holds of the call
     * @param waitTime what is left of the call's wait time; null if it has none
     * @throws SQLException if the database fails
     */
    public void check(Object source, Statements connection, List<Hold> holds, @Nullable Duration waitTime)
            throws SQLException {
        runRepairing(source, connection, holds, () -> tableOn(connection).admitHolds(holds, waitTime));
    }

    /** For locks in memory, puts back a table that this guard has created and a test has dropped. */
    private void runRepairing(Object source, Statements connection, List<Hold> holds, TableRepair.Check check)
            throws SQLException {
        Runnable creation = creations.get(source);
        if (creation == null) {
            check.run();
        } else {
            new TableRepair(guard.get(), connection, creation).run(holds, check);
        }
        DailyCleanUp cleanUp = cleanUps.get(source);
        String table = guard.get().table();
        if (cleanUp != null && table != null) { // a mock has no table
            cleanUp.startIfDue(table, connection, holds, System.nanoTime());
        }
    }

    /**
     * Creates the table unless it exists. A failure is only logged, because the user may lack the privilege. Later
     * checks in this database start its daily clean-up.
     *
     * @param source the data source or connection factory that later checks will name
     * @param database lends its connections
     * @param log the framework's logger
     */
    public void tryToCreateTable(Object source, Database database, Logger log) {
        cleanUps.putIfAbsent(source, new DailyCleanUp(database, log, System.nanoTime()));
        if (create(database, log)) {
            creations.put(source, () -> create(database, log));
        }
    }

    private boolean create(Database database, Logger log) {
        StringBuilder script = new StringBuilder();
        try {
            database.lend(connection -> {
                script.append(scriptField(connection));
                tableOn(connection).create();
            });
            return true;
        } catch (SQLException | RuntimeException e) { // a router may throw anything on a thread without a tenant
            log.log(
                    Level.INFO,
                    "Locker did not create the guard's table, and assumes that a migration creates it." + script
                            + " why=" + e);
            return false;
        }
    }

    /**
     * {@return the explanation of a failed check} A missing table or privilege has SQLSTATE class 42. SQLite and the
     * guard itself report no state.
     *
     * @param failure what the check has thrown
     * @param connection the connection of the check
     * @param holds the holds of the call
     */
    public String describe(SQLException failure, Statements connection, List<Hold> holds) {
        String state = failure.getSQLState();
        String why = " why=" + failure.getMessage();
        if (failure instanceof MissingFloorException) {
            return "The guard cannot check the token, because its table has lost its floor row; if"
                    + " tests empty all tables, leave the table out. To restore the row, run the script while no lock"
                    + " is held." + names(holds) + scriptField(connection) + why;
        }
        if (state != null && !state.matches("(42|3F).*")) {
            return "The guard cannot check the token." + names(holds) + why;
        }
        return "The guard cannot use its table in the transaction's database; create it in a"
                + " migration, and grant select, insert and update on it." + names(holds) + scriptField(connection)
                + why;
    }

    /** Returns the SQL that creates the table as a field of a message, or nothing for an unsupported database. */
    private String scriptField(Statements connection) {
        try {
            return " script=\""
                    + tableOn(connection).script().replace('\n', ' ').strip() + '"';
        } catch (SQLException unsupported) {
            return "";
        }
    }

    /**
     * {@return the names of the locks as a field of a message}
     *
     * @param holds the holds of the call
     */
    public static String names(List<Hold> holds) {
        return " names="
                + holds.stream().limit(NAMES_IN_MESSAGE).map(Hold::name).toList()
                + (holds.size() > NAMES_IN_MESSAGE ? " count=" + holds.size() : "");
    }
}
