package io.locker.jdbc.choice;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.connection.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Creates the table that shows that a store exists, unless a store of the other kind is in its way. Looking and
 * creating happen under a lock of the server, so that of two clients of different kinds, exactly one succeeds. The
 * caller learns from a new {@link StoreSurvey} whether it has. That survey alone keeps the stores apart on a server
 * that has no such locks, but there both clients can lose.
 */
public final class FirstTable {
    /** Runs the statement that creates the table. */
    public interface Creation {
        void run() throws SQLException;
    }

    private final StoreCatalog catalog;
    private final String otherStores;

    private FirstTable(StoreCatalog catalog, StoreKind kind) {
        this.catalog = catalog;
        otherStores = catalog.obstacles(kind == StoreKind.NATIVE ? StoreKind.PORTABLE : StoreKind.NATIVE);
    }

    public static FirstTable of(Connection connection, SqlProduct product, StoreName store, StoreKind kind)
            throws SQLException {
        return new FirstTable(StoreCatalog.of(connection, product, store), kind);
    }

    /** Runs a definition on any product, and waits for another client for at most the given time. */
    public void create(Connection connection, int seconds, String definition) throws SQLException {
        switch (catalog.product()) {
            case POSTGRESQL -> createOnPostgres(connection, definition);
            case MYSQL -> createOnMysql(connection, seconds, () -> execute(connection, definition));
            default -> execute(connection, definition);
        }
    }

    /** Wraps PL/pgSQL in one statement, which needs READ COMMITTED to see what the lock's last holder has created. */
    public String postgresStatement(String definitions) {
        return "do $locker$ begin\nperform pg_advisory_xact_lock(hashtextextended('locker schema', 0));\n"
                + "if not exists (" + otherStores + ") then\n" + definitions + "\nend if;\nend $locker$";
    }

    private void createOnPostgres(Connection connection, String definition) throws SQLException {
        try {
            execute(connection, "set transaction_isolation = 'read committed'; " + postgresStatement(definition + ";"));
        } catch (SQLException e) {
            StoreCatalog.requireRejection(e);
            execute(connection, definition);
        }
    }

    public void createOnMysql(Connection connection, int seconds, Creation creation) throws SQLException {
        String lock = "'locker store " + catalog.name() + "'";
        boolean locked;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select get_lock(" + lock + ", " + seconds + ")")) {
            locked = row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            StoreCatalog.requireRejection(e);
            creation.run();
            return;
        }
        if (!locked) {
            throw new SQLException(
                    "Another client is still creating Locker's tables; try again.", SqlFailure.ROLLED_BACK_STATE);
        }
        try {
            if (Connections.queryText(connection, otherStores).isEmpty()) {
                creation.run();
            }
        } finally {
            if (!connection.isClosed()) {
                execute(connection, "select release_lock(" + lock + ")");
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
