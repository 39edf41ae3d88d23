package program;

import io.locker.guards.StaleTokenException;
import io.locker.guards.jdbc.JdbcGuard;
import java.sql.Connection;

/** The guard of an SQL database. */
final class InDatabase implements Standalone {
    @Override
    public void check() throws Exception {
        JdbcGuard guard = new JdbcGuard();
        try (Connection connection = H2.create().getConnection()) {
            guard.createTable(connection);
            connection.setAutoCommit(false);
            guard.check(connection, Main.NEWER);
            connection.commit();
            Expect.failure(StaleTokenException.class, () -> guard.check(connection, Main.OLDER));
        }
    }
}
