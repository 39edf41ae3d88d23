package io.locker.spring.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/**
 * An R2DBC connection as the few methods of JDBC that a {@code JdbcGuard} calls, so that reactive and blocking callers
 * run the same statements. Those methods block.
 */
final class R2dbcView {
    private static final Pattern PRODUCTS = Pattern.compile("PostgreSQL|MariaDB|MySQL");

    private final io.r2dbc.spi.Connection connection;
    private final String product;

    @GuardedBy("this")
    private boolean cancelled;

    @GuardedBy("this")
    private @Nullable Future<?> running;

    /** Answers a call of an interface's method. */
    private interface Answer {
        @Nullable
        Object to(String method, Object[] arguments) throws SQLException;
    }

    /** Throws an {@link IllegalStateException} if the guard does not know the database's placeholders. */
    R2dbcView(ConnectionFactory factory, io.r2dbc.spi.Connection connection) {
        this.connection = connection;
        // One driver of MySQL reports the server's version comment, such as "Source distribution".
        String reported = connection.getMetadata().getDatabaseProductName();
        product = productIn(reported)
                .or(() -> productIn(factory.getMetadata().getName()))
                .orElseThrow(() -> new IllegalStateException(
                        "@Locked(guard = true) supports R2DBC only on PostgreSQL, MySQL and MariaDB. product="
                                + reported));
    }

    private static Optional<String> productIn(String name) {
        return PRODUCTS.matcher(name).results().map(MatchResult::group).findFirst();
    }

    /** Sends no further statement, because the transaction is about to roll back and give its connection away. */
    synchronized void cancel() {
        cancelled = true;
        if (running != null) {
            running.cancel(false);
        }
    }

    Connection asJdbc() {
        return view(Connection.class, (method, arguments) -> switch (method) {
            case "getAutoCommit" -> false;
            case "getMetaData" -> metadata();
            case "createStatement" -> statement("");
            case "prepareStatement" -> statement((String) arguments[0]);
            default -> throw unsupported(method);
        });
    }

    private DatabaseMetaData metadata() {
        return view(DatabaseMetaData.class, (method, arguments) -> switch (method) {
            case "getDatabaseProductName" -> product;
            case "getDatabaseProductVersion" -> connection.getMetadata().getDatabaseVersion();
            default -> throw unsupported(method);
        });
    }

    private PreparedStatement statement(String sql) {
        Map<Integer, Object> parameters = new TreeMap<>();
        return view(PreparedStatement.class, (method, arguments) -> switch (method) {
            case "setString", "setObject" -> parameters.put((Integer) arguments[0] - 1, arguments[1]);
            case "executeQuery" -> rows(run(sql, parameters, result -> result.map(R2dbcView::values)));
            case "executeUpdate" ->
                run(sql, parameters, Result::getRowsUpdated).stream()
                        .mapToInt(Long::intValue)
                        .sum();
            case "execute" -> {
                run((String) arguments[0], Map.of(), Result::getRowsUpdated);
                yield false;
            }
            case "close" -> null;
            default -> throw unsupported(method);
        });
    }

    private static List<String> values(Row row, RowMetadata metadata) {
        return IntStream.range(0, metadata.getColumnMetadatas().size())
                .mapToObj(at -> text(row.get(at)))
                .toList();
    }

    /** The names of resources are a binary column on MySQL. */
    private static String text(@Nullable Object value) {
        Object decodable = value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
        return String.valueOf(decodable instanceof ByteBuffer bytes ? StandardCharsets.UTF_8.decode(bytes) : value);
    }

    private static ResultSet rows(List<List<String>> rows) {
        AtomicInteger position = new AtomicInteger(-1);
        return view(ResultSet.class, (method, arguments) -> switch (method) {
            case "next" -> position.incrementAndGet() < rows.size();
            case "getString" -> rows.get(position.get()).get((Integer) arguments[0] - 1);
            case "getLong" -> Long.valueOf(rows.get(position.get()).get((Integer) arguments[0] - 1));
            case "close" -> null;
            default -> throw unsupported(method);
        });
    }

    private <T> List<T> run(String sql, Map<Integer, Object> parameters, Function<Result, Publisher<T>> reader)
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
            String sql, Map<Integer, Object> parameters, Function<Result, Publisher<T>> reader) {
        if (cancelled) {
            throw new CancellationException();
        }
        AtomicInteger count = new AtomicInteger();
        io.r2dbc.spi.Statement statement = connection.createStatement(
                product.equals("PostgreSQL")
                        ? Pattern.compile("\\?").matcher(sql).replaceAll(mark -> "\\$" + count.incrementAndGet())
                        : sql);
        parameters.forEach(statement::bind);
        CompletableFuture<List<T>> sent =
                Flux.from(statement.execute()).concatMap(reader).collectList().toFuture();
        running = sent;
        return sent;
    }

    private static SQLException unsupported(String method) {
        return new SQLFeatureNotSupportedException("The guard cannot use this method with R2DBC. method=" + method);
    }

    private static <T> T view(Class<T> type, Answer answer) {
        return type.cast(Proxy.newProxyInstance(
                R2dbcView.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answer.to(method.getName(), arguments)));
    }
}
