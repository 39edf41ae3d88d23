package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.sql.SqlFailure;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.connection.StatementCache;
import io.locker.jdbc.connection.StatementCache.Execution;
import io.locker.jdbc.product.MysqlSafeguards;
import io.locker.jdbc.product.ServerQueries;
import java.sql.SQLException;
import java.util.List;

/** The {@link MysqlSafeguards} in the portable store. */
final class PortableMysql implements Safeguards {
    /** Whether a proxy has sent a plain query to a replica, and a locking one to the primary. */
    private volatile boolean splitsReads;

    @Override
    public void requireSupported(ServerQueries queries) {
        MysqlSafeguards.objectionToCluster(queries.variables(MysqlSafeguards.VARIABLES))
                .ifPresent(objection -> {
                    throw BackendUnavailableException.lasting(objection, null);
                });
    }

    /** A locking read needs the right to write, and waits for writers, so a plain one comes first. */
    @Override
    public <T> T atPrimary(StatementCache statements, SqlStatement query, Execution<T> execution) throws SQLException {
        SqlStatement locking = query.withText(query.text() + " for update");
        if (splitsReads) {
            return locking.run(statements, execution);
        }
        try {
            return query.run(statements, execution);
        } catch (SQLException plain) {
            SqlFailure failure = SqlFailure.of(plain);
            // A replica may not have a new table yet.
            if (failure != SqlFailure.READ_ONLY && failure != SqlFailure.NO_TABLE) {
                throw plain;
            }
            try {
                T result = locking.run(statements, execution);
                splitsReads = failure == SqlFailure.READ_ONLY;
                return result;
            } catch (SQLException e) {
                throw SqlFailure.of(e) == SqlFailure.DENIED ? plain : e;
            }
        }
    }

    @Override
    public <T> List<T> select(StatementCache statements, SqlStatement query, Row<T> reader) throws SQLException {
        SqlStatement checked = PrimaryQuery.of(query, "(" + MysqlSafeguards.READ_ONLY + ")");
        return atPrimary(statements, checked, statement -> PrimaryQuery.rows(statement, reader));
    }
}
