package io.locker.benchmarks.guard;

import io.locker.Locker;
import io.locker.guards.jdbc.JdbcGuard;
import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.Callable;

/** One version of the core and the guards, in a class loader of its own. */
final class GuardVersion implements AutoCloseable {
    private final URLClassLoader loader;

    private GuardVersion(URL core, URL guards) {
        URL[] path = {core, guards, locationOf(GuardVersion.class)};
        loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader());
    }

    static GuardVersion current() {
        return new GuardVersion(locationOf(Locker.class), locationOf(JdbcGuard.class));
    }

    /** Returns the version in a checkout that has been built. */
    static GuardVersion in(Path checkout) throws IOException {
        return new GuardVersion(classesOf(checkout.resolve("core")), classesOf(checkout.resolve("guards")));
    }

    /** Fails if they are missing, because the benchmark's jar would then supply the current version. */
    private static URL classesOf(Path module) throws IOException {
        return module.resolve("target/classes").toRealPath().toUri().toURL();
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** A {@link GuardedTransaction} of another class loader. */
    record Transaction(Object instance) implements Closeable {
        /** Runs it, and returns its duration in nanoseconds. */
        long time() throws Exception {
            return (Long) ((Callable<?>) instance).call();
        }

        @Override
        public void close() throws IOException {
            ((Closeable) instance).close();
        }
    }

    Transaction open(Connection connection, String table, boolean addsRows, Duration waitTime)
            throws ReflectiveOperationException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader); // Locker finds its backends there.
        try {
            return new Transaction(loader.loadClass(GuardedTransaction.class.getName())
                    .getConstructor(Connection.class, String.class, boolean.class, Duration.class)
                    .newInstance(connection, table, addsRows, waitTime));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
