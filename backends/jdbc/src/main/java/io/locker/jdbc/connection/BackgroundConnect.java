package io.locker.jdbc.connection;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Adds a deadline to {@code DataSource.getConnection()}, which has none. The call runs on a thread of its own, so it
 * does not see the caller's tenant or transaction either.
 */
public final class BackgroundConnect {
    private BackgroundConnect() {}

    /** A call that obtains a connection. */
    public interface Call<T> {
        T connect() throws SQLException;
    }

    /** Returns the call's result. A result that arrives after the deadline goes to {@code late} instead. */
    public static <T> T before(long deadline, Call<T> call, Consumer<T> late) throws SQLException {
        CompletableFuture<T> result = new CompletableFuture<>();
        DaemonThreads.start("locker-jdbc-connect", () -> {
            try {
                T connection = call.connect();
                if (!result.complete(connection)) {
                    late.accept(connection);
                }
            } catch (SQLException | RuntimeException | LinkageError e) {
                result.completeExceptionally(e);
            }
        });
        if (!TimeSource.system().await(deadline, result)) {
            result.completeExceptionally(new SQLException("The DataSource returned no connection in time.", "08001"));
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException bug) {
                throw bug;
            }
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e.getCause());
        }
    }
}
