package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;

/**
 * Creates the guards' tables while other instances may be doing the same. Neither {@code if not exists} nor
 * {@code where not exists} is atomic, so the loser of a race gets an error although what it wanted is there.
 */
record TableCreation(Statements statements, Dialect dialect) {
    private static final int TRIES = 10;

    void createGuardTable(String table) throws SQLException {
        String schema = dialect.schema(table);
        PublicationWarning.beforeCreating(statements, table, schema);
        create(schema, schema);
        // A SERIALIZABLE transaction on PostgreSQL would fail if it looked for a floor that is newer than itself.
        String floor = dialect.product() == SqlProduct.POSTGRESQL
                ? dialect.addFloor(table) + " on conflict do nothing"
                : dialect.addMissingFloor(table);
        try {
            // Without the look, InnoDB locks no gap, so the second attempts do not deadlock with each other.
            create(floor, dialect.addFloor(table));
        } catch (SQLException e) {
            // A transaction that has read does not wait for SQLite's other writers.
            boolean isThere = dialect.product() == SqlProduct.SQLITE
                    && SqlFailure.isTimeout(e)
                    && !statements.query(1, dialect.floor(table)).isEmpty();
            if (!isThere) {
                throw e;
            }
        }
    }

    void createOutcomesTable(String table) throws SQLException {
        String schema = dialect.outcomesSchema(table);
        PublicationWarning.beforeCreating(statements, table, schema);
        create(schema, schema);
    }

    /** Runs a statement whose table or row may exist. */
    private void create(String sql, String afterConflict) throws SQLException {
        for (int tries = 1; ; tries++) {
            try {
                execute(tries == 1 ? sql : afterConflict);
                return;
            } catch (SQLException e) {
                boolean isDuplicate = SqlFailure.of(e) == SqlFailure.DUPLICATE_KEY;
                if (SqlFailure.isExistingTable(e) || (isDuplicate && mayIgnoreLostRace())) {
                    return;
                }
                if (tries == TRIES || !SqlFailure.isConflict(e) || !mayIgnoreLostRace()) {
                    throw e;
                }
            }
        }
    }

    /** Returns false where an error may have undone the caller's earlier work, or cannot come from a race. */
    private boolean mayIgnoreLostRace() throws SQLException {
        return switch (dialect.product()) {
            case SQLITE -> false; // It has one writer at a time.
            case DERBY, DB2, SQLSERVER -> !isInTransaction();
            default -> true; // The definition of the table has committed that work, or a savepoint protects it.
        };
    }

    /** On PostgreSQL, any error aborts the transaction. */
    private void execute(String sql) throws SQLException {
        if (dialect.product() == SqlProduct.POSTGRESQL && isInTransaction()) {
            ((JdbcStatements) statements).executeAfterSavepoint(sql);
        } else {
            statements.execute(sql);
        }
    }

    /** With R2DBC, tables are created only in auto-commit mode. */
    private boolean isInTransaction() throws SQLException {
        return statements instanceof JdbcStatements jdbc && jdbc.isInTransaction();
    }
}
