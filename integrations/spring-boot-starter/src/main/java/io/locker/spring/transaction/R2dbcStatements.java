package io.locker.spring.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.guards.jdbc.Statements;
import io.locker.internal.sql.SqlProduct;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.Statement;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** Runs the guard's statements on an R2DBC connection, so that reactive and blocking callers run the same ones. */
final class R2dbcStatements implements Statements {
    private static final Pattern PRODUCTS = Pattern.compile("PostgreSQL|MariaDB|MySQL");

    private final ConnectionFactory factory;
    private final Connection connection;
    private final SqlProduct product;

    @GuardedBy("this")
    private boolean cancelled;

    @GuardedBy("this")
    private @Nullable Future<?> running;

    /** The statement that restores a setting which the check has changed; empty if there is none. */
    @GuardedBy("this")
    private String undo = "";

    /** Throws an {@link IllegalStateException} if the guard does not know the database's placeholders. */
    R2dbcStatements(ConnectionFactory factory, Connection connection) {
        this.factory = factory;
        this.connection = connection;
        // One driver of MySQL reports the server's version comment, such as "Source distribution".
        String reported = connection.getMetadata().getDatabaseProductName();
        product = productIn(reported)
                .or(() -> productIn(factory.getMetadata().getName()))
                .orElseThrow(() -> new IllegalStateException(
                        "@Locked(guard = true) supports R2DBC only on PostgreSQL, MySQL and MariaDB. product="
                                + reported));
    }

    ConnectionFactory factory() {
        return factory;
    }

    private static Optional<SqlProduct> productIn(String name) {
        return PRODUCTS.matcher(name)
                .results()
                .findFirst()
                .map(found -> found.group().equals("PostgreSQL") ? SqlProduct.POSTGRESQL : SqlProduct.MYSQL);
    }

    /** Sends no more of the check, because the transaction is about to roll back and give its connection away. */
    synchronized void cancel() {
        if (running != null && !cancelled) {
            running.cancel(false);
        }
        if (!cancelled && !undo.isEmpty()) {
            CompletableFuture<?> _ = send(undo, new Object[0], Result::getRowsUpdated);
        }
        cancelled = true;
    }

    @Override
    public void changeSession(String sql, String undo) throws SQLException {
        if (!undo.isEmpty()) {
            setUndo(undo);
        }
        execute(sql);
        setUndo(undo);
    }

    private synchronized void setUndo(String sql) {
        undo = sql;
    }

    @Override
    public SqlProduct product() {
        return product;
    }

    @Override
    public String version() {
        return connection.getMetadata().getDatabaseVersion();
    }

    @Override
    public void execute(String sql) throws SQLException {
        update(sql);
    }

    @Override
    public int update(String sql, Object... parameters) throws SQLException {
        return run(sql, parameters, Result::getRowsUpdated).stream()
                .mapToInt(Long::intValue)
                .sum();
    }

    @Override
    public List<List<String>> query(int columns, String sql, Object... parameters) throws SQLException {
        return run(sql, parameters, result -> result.map((row, metadata) -> values(row, columns)));
    }

    private static List<String> values(Row row, int columns) {
        return IntStream.range(0, columns).mapToObj(at -> text(row.get(at))).toList();
    }

    /** The names of resources are a binary column on MySQL. */
    private static String text(@Nullable Object value) {
        Object decodable = value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
        return String.valueOf(decodable instanceof ByteBuffer bytes ? StandardCharsets.UTF_8.decode(bytes) : value);
    }

    private <T> List<T> run(String sql, Object[] parameters, Function<Result, Publisher<T>> reader)
            throws SQLException {
        try {
            return send(sql, parameters, reader).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof R2dbcException failure) {
                throw new SQLException(failure.getMessage(), failure.getSqlState(), failure.getErrorCode(), failure);
            }
            throw e.getCause() instanceof RuntimeException other ? other : e;
        }
    }

    /** Only queues the statement at the driver. */
    private synchronized <T> CompletableFuture<List<T>> send(
            String sql, Object[] parameters, Function<Result, Publisher<T>> reader) {
        if (cancelled) {
            throw new CancellationException();
        }
        AtomicInteger count = new AtomicInteger();
        Statement statement = connection.createStatement(
                product == SqlProduct.POSTGRESQL
                        ? Pattern.compile("\\?").matcher(sql).replaceAll(mark -> "\\$" + count.incrementAndGet())
                        : sql);
        IntStream.range(0, parameters.length).forEach(at -> statement.bind(at, parameters[at]));
        CompletableFuture<List<T>> sent =
                Flux.from(statement.execute()).concatMap(reader).collectList().toFuture();
        running = sent;
        return sent;
    }
}
