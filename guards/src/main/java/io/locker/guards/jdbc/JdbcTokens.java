package io.locker.guards.jdbc;

import io.locker.api.BackendUnavailableException;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.guards.TokenStore;
import io.locker.internal.sql.SqlFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A token store in the table of a {@link JdbcGuard}, for a resource that is accessed through several processes, or that
 * must stay guarded across restarts.
 *
 * <p>An admitted writer has an open transaction that locks the resource's row. Each admitted or waiting writer
 * therefore uses one connection, and writers with equal tokens are admitted one at a time. If an admitted writer's
 * connection breaks, the database admits the next writer, so prefer {@link JdbcGuard#check} for work that can be
 * checked in its own transaction.
 *
 * <p>If the admitted writer also uses a {@code JdbcGuard}, give that guard a table of its own, as with {@code new
 * JdbcGuard("handler_guard")}. Otherwise its check waits for the row that this store has locked.
 *
 * <p>On SQLite the open transaction blocks all other writes to the same file, including those of the admitted writer.
 * Use a separate file for the guard.
 */
public final class JdbcTokens implements TokenStore {

    private final DataSource connections;
    private final JdbcGuard guard;

    /**
     * Creates a store. No I/O; the table must exist.
     *
     * @param connections the source of connections, one per concurrent writer
     * @param guard the guard whose table is used
     */
    public JdbcTokens(DataSource connections, JdbcGuard guard) {
        this.connections = connections;
        this.guard = guard;
    }

    /**
     * Admits a writer, as specified by {@link TokenStore#enter}.
     *
     * @param offer the resource and the token
     * @param atMost the maximum wait, as exact as {@link JdbcGuard} describes; the wait cannot be interrupted
     * @return the admission, which the caller must close when the work is done; empty if the wait timed out
     */
    @Override
    public Optional<Stay> enter(Offer offer, Duration atMost) {
        Connection connection = null;
        boolean autoCommit = true;
        try {
            connection = connections.getConnection();
            autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            guard.check(connection, offer, WaitLimit.of(atMost));
            return Optional.of(stay(connection, autoCommit));
        } catch (StaleTokenException refused) {
            end(connection, autoCommit, false);
            throw refused;
        } catch (SQLException e) {
            end(connection, autoCommit, false);
            if (SqlFailure.isTimeout(e)) {
                return Optional.empty();
            }
            throw new BackendUnavailableException(
                    "The guard's table cannot be used, and the writer was not admitted. resource=" + offer.resource(),
                    e);
        }
    }

    private static Stay stay(Connection connection, boolean autoCommit) {
        AtomicBoolean over = new AtomicBoolean();
        return () -> {
            if (over.compareAndSet(false, true)) {
                end(connection, autoCommit, true);
            }
        };
    }

    private static void end(@Nullable Connection connection, boolean autoCommit, boolean commit) {
        if (connection == null) {
            return;
        }
        try (connection) {
            if (commit) {
                connection.commit();
            } else {
                connection.rollback();
            }
            connection.setAutoCommit(autoCommit);
        } catch (SQLException e) {
            System.getLogger(JdbcTokens.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "A guard's transaction failed to end cleanly; a later holder may have been admitted before"
                                    + " an earlier one had left.",
                            e);
        }
    }
}
