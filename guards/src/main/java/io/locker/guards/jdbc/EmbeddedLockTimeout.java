package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sets the lock timeout of H2 or SQLite through the public method that the database's own statement would call. Two
 * such statements cost about as much as the check between them, and on H2 the check must then be compiled again.
 *
 * @param driver the driver's class of connections
 * @param getEngine returns the object that has the setting
 * @param setMillis changes the setting of that object
 */
record EmbeddedLockTimeout(Class<?> driver, Method getEngine, Method setMillis) {
    private static final Map<Key, Optional<EmbeddedLockTimeout>> FOUND = new ConcurrentHashMap<>();

    private record Key(SqlProduct product, Class<?> connection) {
        Optional<EmbeddedLockTimeout> find() {
            boolean isH2 = product == SqlProduct.H2;
            try {
                Class<?> driver = load(isH2 ? "org.h2.jdbc.JdbcConnection" : "org.sqlite.SQLiteConnection");
                Class<?> engine = load(isH2 ? "org.h2.engine.SessionLocal" : "org.sqlite.core.DB");
                return Optional.of(new EmbeddedLockTimeout(
                        driver,
                        driver.getMethod(isH2 ? "getSession" : "getDatabase"),
                        engine.getMethod(isH2 ? "setLockTimeout" : "busy_timeout", int.class)));
            } catch (ReflectiveOperationException otherDriver) {
                return Optional.empty();
            }
        }

        private Class<?> load(String name) throws ClassNotFoundException {
            return Class.forName(name, false, connection.getClassLoader());
        }
    }

    /** Returns false, and changes nothing, if the database is remote or the connection hides its driver. */
    static boolean trySet(Connection connection, SqlProduct product, int millis) throws SQLException {
        Optional<EmbeddedLockTimeout> found = FOUND.computeIfAbsent(new Key(product, connection.getClass()), Key::find);
        return found.isPresent() && found.get().trySet(connection, millis);
    }

    private boolean trySet(Connection connection, int millis) throws SQLException {
        try {
            Object engine = connection.isWrapperFor(driver) ? getEngine.invoke(connection.unwrap(driver)) : null;
            if (!setMillis.getDeclaringClass().isInstance(engine)) {
                return false;
            }
            setMillis.invoke(engine, millis);
            return true;
        } catch (SQLException | IllegalAccessException | InvocationTargetException e) {
            return false; // The statement either works, or reports what is wrong with the connection.
        }
    }
}
