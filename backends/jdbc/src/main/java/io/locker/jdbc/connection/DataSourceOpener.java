package io.locker.jdbc.connection;

import io.locker.internal.concurrent.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens connections of Locker's own with the connection details of the application's data source. */
final class DataSourceOpener implements ConnectionOpener {
    private final BackgroundConnect.Call<Connection> factory;
    private final Supplier<String> currentHost;

    /** A connection that is open already. If each connect outlasts its deadline, the next caller still gets one. */
    private final AtomicReference<@Nullable Opened> spare = new AtomicReference<>();

    private volatile boolean closed;

    /**
     * Creates an opener.
     *
     * @param factory opens a connection that belongs to no pool
     * @param currentHost names the target of the factory, which changes if the data source routes
     * @param first a connection from the factory, which this opener takes over
     */
    DataSourceOpener(BackgroundConnect.Call<Connection> factory, Supplier<String> currentHost, Connection first)
            throws SQLException {
        this.factory = factory;
        this.currentHost = currentHost;
        keep(prepare(currentHost.get(), first));
    }

    @Override
    public Opened open(long deadline) throws SQLException {
        Opened ready = spare.getAndSet(null);
        return ready != null
                ? ready
                : BackgroundConnect.before(
                        deadline, () -> prepare(currentHost.get(), Connections.obtain(factory)), this::keep);
    }

    private static Opened prepare(String host, Connection connection) throws SQLException {
        try {
            connection.setAutoCommit(true);
            return new Opened(connection, host);
        } catch (SQLException e) {
            Connections.closeQuietly(connection);
            throw e;
        }
    }

    private void keep(Opened opened) {
        replaceSpare(opened);
        if (closed) {
            replaceSpare(null);
        }
    }

    private void replaceSpare(@Nullable Opened next) {
        Opened previous = spare.getAndSet(next);
        if (previous != null) {
            Connections.closeQuietly(previous.connection());
        }
    }

    @Override
    public void reportSilent(String host) {
        DaemonThreads.start("locker-jdbc-discard", () -> replaceSpare(null));
    }

    @Override
    public boolean isAbandoned(String host) {
        return !host.equals(currentHost.get());
    }

    @Override
    public void close() {
        closed = true;
        replaceSpare(null);
    }
}
