package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sets the lock timeout of H2 or SQLite through the public method that the database's own statement would call. Two
 * such statements cost about as much as the check between them, and on H2 the check must then be compiled again.
 *
 * @param driver the driver's class of connections
 * @param getEngine returns the object that has the setting; null if the connection has it
 * @param setMillis changes the setting of that object
 */
record EmbeddedLockTimeout(Class<?> driver, @Nullable Method getEngine, Method setMillis) {
    private static final Map<Key, Optional<EmbeddedLockTimeout>> FOUND = new ConcurrentHashMap<>();

    private record Key(SqlProduct product, Class<?> connection) {
        Optional<EmbeddedLockTimeout> find() {
            try {
                if (product == SqlProduct.H2) {
                    Class<?> h2 = load("org.h2.jdbc.JdbcConnection");
                    Method setMillis = load("org.h2.engine.SessionLocal").getMethod("setLockTimeout", int.class);
                    return Optional.of(new EmbeddedLockTimeout(h2, h2.getMethod("getSession"), setMillis));
                }
                Class<?> sqlite = load("org.sqlite.SQLiteConnection");
                return Optional.of(
                        new EmbeddedLockTimeout(sqlite, null, sqlite.getMethod("setBusyTimeout", int.class)));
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
            if (!connection.isWrapperFor(driver)) {
                return false;
            }
            Object own = connection.unwrap(driver);
            Object engine = getEngine == null ? own : getEngine.invoke(own);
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
