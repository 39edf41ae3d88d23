package io.locker.guards.jdbc;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;
import javax.sql.DataSource;

/** A source of connections that check the token of one hold automatically. */
final class GuardedDataSource implements DataSource {
    private final DataSource inner;
    private final UnaryOperator<Connection> guard;

    GuardedDataSource(DataSource inner, UnaryOperator<Connection> guard) {
        this.inner = inner;
        this.guard = guard;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return guard.apply(inner.getConnection());
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return guard.apply(inner.getConnection(user, password));
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return inner.getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        inner.setLogWriter(out);
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        inner.setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return inner.getLoginTimeout();
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getLogger("io.locker.guards.jdbc");
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(this) ? type.cast(this) : inner.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(this) || inner.isWrapperFor(type);
    }
}
