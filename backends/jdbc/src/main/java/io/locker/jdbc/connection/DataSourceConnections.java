package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A source that borrows connections from the application's pool and returns them with their original settings. */
public final class DataSourceConnections implements ConnectionSource {
    private final DataSource dataSource;
    private final Dialect dialect;
    private volatile boolean closed;

    public DataSourceConnections(DataSource dataSource, Dialect dialect) {
        this.dialect = dialect;
        this.dataSource = dataSource;
    }

    @Override
    public BorrowedConnection borrow(Purpose use, long deadline) throws SQLException {
        return lend();
    }

    BorrowedConnection lend() throws SQLException {
        if (closed) {
            throw new SQLException("The backend is closed.");
        }
        Connection connection = dataSource.getConnection();
        boolean lent = false;
        try {
            BorrowedDataSourceConnection loan = new BorrowedDataSourceConnection(connection);
            lent = true;
            return loan;
        } finally {
            if (!lent) {
                connection.close();
            }
        }
    }

    @Override
    public BorrowedConnection openToKeep(long deadline) throws SQLException {
        return lend();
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

        BorrowedDataSourceConnection(Connection connection) throws SQLException {
            this.connection = connection;
            committedByItself = connection.getAutoCommit();
            networkTimeout = connection.getNetworkTimeout();
            if (!committedByItself) {
                refuseOpenTransaction();
                connection.setAutoCommit(true);
            }
        }

        /** To switch to autocommit would commit what the program has begun. */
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
            try (Connection ending = connection) {
                if (usable) {
                    ending.setNetworkTimeout(Runnable::run, networkTimeout);
                    if (!committedByItself) {
                        ending.setAutoCommit(false);
                    }
                } else {
                    ending.abort(Runnable::run);
                }
            } catch (SQLException e) {
                // The answer of the request stands, and the pool finds out what is wrong with its connection.
            }
        }
    }
}
