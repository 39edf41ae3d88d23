package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** A source that borrows connections from the application's pool and returns them with their original settings. */
public final class DataSourceConnections implements ConnectionSource {
    /** The number of abandoned connections at which Locker stops borrowing: one for requests, one for heartbeats. */
    private static final int MAX_ABANDONED = 2;

    private final DataSource dataSource;
    private final Dialect dialect;
    private final Duration timeout;
    private final AbandonedConnections abandoned;
    private volatile boolean closed;

    public DataSourceConnections(DataSource dataSource, Dialect dialect, Duration timeout) {
        this.dialect = dialect;
        this.dataSource = dataSource;
        this.timeout = timeout;
        abandoned = new AbandonedConnections(dialect);
    }

    @Override
    public BorrowedConnection borrow(Purpose use, long deadline) throws SQLException {
        return lend();
    }

    BorrowedConnection lend() throws SQLException {
        if (closed) {
            throw new SQLException("The backend is closed.");
        }
        Connection connection = Connections.obtain(dataSource::getConnection);
        BorrowedDataSourceConnection loan = null;
        boolean lent = false;
        try {
            loan = new BorrowedDataSourceConnection(connection);
            loan.attach(System.nanoTime() + timeout.toNanos());
            lent = true;
            return loan;
        } finally {
            if (loan == null) {
                connection.close();
            } else if (!lent) {
                loan.end(true);
            }
        }
    }

    @Override
    public BorrowedConnection openToKeep(long deadline) throws SQLException {
        return lend();
    }

    @Override
    public void pingPool(long deadline) throws SQLException {
        BorrowedConnection loan = lend();
        boolean responds = false;
        try {
            responds = dialect.responds(loan.connection(), Dialect.UNMARKED, deadline);
        } finally {
            loan.end(responds);
        }
    }

    @Override
    public boolean belongsToProgram() {
        return true;
    }

    @Override
    public void close() {
        closed = true;
    }

    /** A connection of the data source. */
    private final class BorrowedDataSourceConnection implements BorrowedConnection {
        private final Connection connection;
        private final boolean committedByItself;
        private final int networkTimeout;
        private volatile String marker = Dialect.UNMARKED;

        BorrowedDataSourceConnection(Connection connection) throws SQLException {
            this.connection = connection;
            committedByItself = connection.getAutoCommit();
            networkTimeout = dialect.networkTimeout(connection);
            if (!committedByItself) {
                refuseOpenTransaction();
                connection.setAutoCommit(true);
            }
        }

        void attach(long deadline) throws SQLException {
            dialect.setNetworkTimeout(connection, Connections.millisUntil(deadline));
            marker = dialect.attach(connection, true);
            abandoned.makeRoom(connection, () -> MAX_ABANDONED, deadline);
        }

        /** Refuses an open transaction, because switching to autocommit would commit the program's work. */
        private void refuseOpenTransaction() throws SQLException {
            if (dialect.mayBeInTransaction(connection)) {
                throw new SQLException(
                        "The DataSource returned a connection with an open transaction; give Locker a DataSource that"
                                + " is not bound to the caller's transaction. HikariCP without autoCommit needs"
                                + " isolateInternalQueries=true and a connectionInitSql, to commit its own"
                                + " statements.");
            }
        }

        @Override
        public Connection connection() {
            return connection;
        }

        @Override
        public boolean isFresh() {
            return false;
        }

        @Override
        public void end(boolean usable) {
            try (connection) {
                if (usable) {
                    restoreSettings();
                } else {
                    abandon();
                }
            } catch (SQLException e) {
                // The request's result is unaffected, and the pool will detect the broken connection itself.
            }
        }

        private void restoreSettings() throws SQLException {
            dialect.setNetworkTimeout(connection, Connections.millisUntil(System.nanoTime() + timeout.toNanos()));
            dialect.detach(connection, marker);
            if (!committedByItself) {
                connection.setAutoCommit(false);
            }
            dialect.setNetworkTimeout(connection, networkTimeout);
        }

        /** A connection that the pool could hand out again must never be ended at the server. */
        private void abandon() throws SQLException {
            if (!connection.isClosed()) {
                // Agroal's own abort() neither ends the connection nor returns it to the pool.
                (connection.isWrapperFor(Connection.class) ? connection.unwrap(Connection.class) : connection)
                        .abort(Runnable::run);
            }
            abandoned.add(marker);
            if (connection.isClosed()) {
                // This fails without I/O. Agroal would lend the connection again unless it has seen such a failure.
                connection.prepareStatement("select 1").close();
            }
        }
    }
}
