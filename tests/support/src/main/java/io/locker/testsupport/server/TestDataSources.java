package io.locker.testsupport.server;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** Data sources without a pool, for any driver. */
public final class TestDataSources {
    static {
        // Derby would write into the working directory, and look for a deadlock only after 20 seconds.
        System.setProperty("derby.stream.error.file", "target/derby.log");
        System.setProperty("derby.locks.deadlockTimeout", "0");
    }

    private TestDataSources() {}

    /**
     * Returns a data source that opens a new connection for each call.
     *
     * @param url the JDBC URL
     * @return the data source
     */
    public static DataSource of(String url) {
        return of(() -> DriverManager.getConnection(url));
    }

    /**
     * Returns a data source that supports only {@code getConnection}.
     *
     * @param connections the source of its connections, which may throw {@link SQLException}
     * @return the data source
     */
    public static DataSource of(Callable<Connection> connections) {
        return (DataSource) Proxy.newProxyInstance(
                TestDataSources.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "getConnection" -> connections.call();
                    case "equals", "hashCode", "toString" -> method.invoke(connections, arguments);
                    default -> throw new SQLFeatureNotSupportedException(method.getName());
                });
    }

    /**
     * Returns a view of a connection, such as a pool hands out.
     *
     * @param connection the connection
     * @param close what closing the view does instead
     * @return the view
     */
    public static Connection withClose(Connection connection, AutoCloseable close) {
        return (Connection) Proxy.newProxyInstance(
                TestDataSources.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        close.close();
                        return null;
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
