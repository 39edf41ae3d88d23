package io.locker.spring.boot;

import io.locker.internal.concurrent.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Borrows the connections of a routing data source on threads that have no tenant and no transaction, so that a lock is
 * in the same database for all callers.
 *
 * <p>It asks the router each time, through the application's wrappers. A target that was picked once would miss the
 * login or schema that a wrapper sets, and a failover that the router makes for all threads.
 */
final class ContextFreeDataSource extends DelegatingDataSource {
    /** Idle threads end soon, so there is nothing to close. */
    private static final long IDLE_SECONDS = 2;

    private final Executor threads;

    private ContextFreeDataSource(DataSource target, Executor threads) {
        super(target);
        this.threads = threads;
    }

    /** Returns the data source for the locks, which is the given one unless that routes. */
    static DataSource ifRouting(DataSource source) {
        AbstractRoutingDataSource router;
        try {
            if (!source.isWrapperFor(AbstractRoutingDataSource.class)) {
                return source;
            }
            router = source.unwrap(AbstractRoutingDataSource.class);
        } catch (SQLException | RuntimeException doesNotTell) {
            return source;
        }
        Executor threads = threadsWithoutContext();
        DataSource fallback = router.getResolvedDefaultDataSource();
        boolean routes = CompletableFuture.supplyAsync(() -> findsTarget(router), threads)
                .join();
        return new ContextFreeDataSource(routes || fallback == null ? source : fallback, threads);
    }

    private static Executor threadsWithoutContext() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return DaemonThreads.cachedPool(IDLE_SECONDS, task -> {
            Thread thread = DaemonThreads.create("locker-data-source", task);
            thread.setContextClassLoader(loader);
            return thread;
        });
    }

    /** A router passes this question on to its target, without a connection. */
    private static boolean findsTarget(AbstractRoutingDataSource router) {
        try {
            router.isWrapperFor(Void.class);
            return true;
        } catch (SQLException | UnsupportedOperationException fromTheTarget) {
            return true;
        } catch (RuntimeException noTarget) {
            return false;
        }
    }

    /** An interrupt does not end the wait, because nobody would give the connection back. */
    @Override
    public Connection getConnection() throws SQLException {
        try {
            return CompletableFuture.supplyAsync(this::borrow, threads).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException(
                    "The routing DataSource returns no connection to a thread without context; give it a default"
                            + " target, or set locker.at. why=\"" + e.getCause() + '"',
                    e.getCause());
        }
    }

    private Connection borrow() {
        try {
            Connection connection = obtainTargetDataSource().getConnection();
            try {
                // A lazy connection is routed at the first call that it cannot answer itself.
                connection.getMetaData();
                return connection;
            } catch (SQLException | RuntimeException e) {
                connection.close();
                throw e;
            }
        } catch (SQLException e) {
            throw new CompletionException(e);
        }
    }
}
