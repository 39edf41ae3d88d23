package io.locker.jdbc.choice;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Another vendor's driver for PostgreSQL and MariaDB, whose connections cannot be unwrapped. With
 * {@code jdbc:lookalike:} instead of {@code jdbc:other:}, the server reports the version of CockroachDB or TiDB.
 */
public final class OtherDriver implements Driver {
    static final Filter LOOKALIKE = sql -> sql.replace("select version()", "select 'CockroachDB CCL v24.1.0'");

    /** Sees each statement before it is sent, and may replace it. */
    public interface Filter {
        String apply(String sql) throws Exception;
    }

    @Override
    public boolean acceptsURL(String url) {
        return url.matches("jdbc:(other|lookalike):.*");
    }

    @Override
    public @Nullable Connection connect(String url, Properties properties) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        Connection real = DriverManager.getConnection("jdbc:" + url.split(":", 3)[2], properties);
        return filtered(real, url.startsWith("jdbc:lookalike:") ? LOOKALIKE : sql -> sql);
    }

    public static Connection filtered(Connection real, Filter filter) {
        return (Connection) disguise(Connection.class, real, filter);
    }

    private static Object disguise(Class<?> type, Object real, Filter filter) {
        return Proxy.newProxyInstance(
                OtherDriver.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    String name = method.getName();
                    if (name.equals("isWrapperFor")) {
                        return false;
                    }
                    if (name.equals("equals")) {
                        return System.identityHashCode(proxy) == System.identityHashCode(arguments[0]);
                    }
                    if (name.equals("getDatabaseProductVersion") && filter.equals(LOOKALIKE)) {
                        return "8.0.11-TiDB-v7.2.0";
                    }
                    if (name.matches("execute.*|prepareStatement") && arguments[0] instanceof String sql) {
                        arguments[0] = filter.apply(sql);
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return name.matches("createStatement|getMetaData")
                                ? disguise(method.getReturnType(), result, filter)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getGlobal();
    }
}
