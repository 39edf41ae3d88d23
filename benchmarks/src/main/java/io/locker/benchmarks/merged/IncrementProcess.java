package io.locker.benchmarks.merged;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.MergeBatch;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.TextCodec;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.guards.jdbc.JdbcMergeGuard;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/** A process whose threads add 1 to one row, as often as they can, and that says how often they did. */
final class IncrementProcess {
    static final String READY = "ready";

    private static final TextCodec<Long> NUMBER = TextCodec.of(String::valueOf, Long::valueOf);
    static final MergeOptions<Long, Long> NUMBERS = MergeOptions.of(NUMBER, NUMBER);

    /** On a busy machine too, no hold is lost and no connection is given up. */
    private static final LockerOptions PATIENT = LockerOptions.defaults()
            .withKeptLocks(false)
            .withLease(Duration.ofSeconds(20))
            .withRequestTimeout(Duration.ofSeconds(15));

    /** One addition. */
    private interface Increment {
        void run() throws Exception;
    }

    /** How often a thread has added: in all, and while it was measured. */
    private record Count(long all, long measured) {
        Count plus(Count other) {
            return new Count(all + other.all, measured + other.measured);
        }
    }

    private IncrementProcess() {}

    /**
     * Takes the address of the locks, the name of the lock and the address of the row. Each line of its input then
     * starts a round: {@code locked}, {@code merged} or {@code flight}, the number of threads, and milliseconds.
     */
    public static void main(String[] args) throws Exception {
        ExecutorService pool = Executors.newCachedThreadPool();
        try (HikariDataSource database = pool(args[2]);
                Locker locker = Locker.open(args[0], PATIENT);
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            Increment locked = locked(locker.lock(args[1]), database);
            Increment merged = merged(locker, args[1], database);
            System.out.println(READY);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", -1);
                int threads = Integer.parseInt(words[1]);
                Duration time = Duration.ofMillis(Long.parseLong(words[2]));
                System.out.println(
                        words[0].equals("flight")
                                ? SingleFlightCallers.ask(locker, pool, threads, time)
                                : add(words[0].equals("merged") ? merged : locked, pool, threads, time));
            }
        } finally {
            pool.shutdown();
        }
    }

    static HikariDataSource pool(String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(2); // only the holder needs one
        return new HikariDataSource(config);
    }

    private static Increment locked(DistributedLock lock, DataSource database) {
        JdbcGuard guard = new JdbcGuard();
        return () -> {
            try (Hold hold = lock.acquire();
                    Connection connection = database.getConnection()) {
                connection.setAutoCommit(false);
                guard.check(connection, lock.name().value(), hold);
                write(connection, read(connection) + 1);
                connection.commit();
            }
        };
    }

    private static Increment merged(Locker locker, String name, DataSource database) {
        MergePoint<Long, Long> point =
                locker.mergePoint(name, NUMBERS, new JdbcMergeGuard().worker(database, IncrementProcess::addAll));
        return () -> {
            long unused = point.submit(1L);
        };
    }

    static void addAll(Connection connection, MergeBatch<Long, Long> batch) throws SQLException {
        long sum = read(connection);
        for (MergedOperation<Long, Long> one : batch.operations()) {
            sum += one.value();
            one.settle(sum);
        }
        write(connection, sum);
    }

    static long read(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select sum from merged_row");
                ResultSet row = query.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void write(Connection connection, long sum) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("update merged_row set sum = ?")) {
            update.setLong(1, sum);
            update.executeUpdate();
        }
    }

    private static Count addUntil(Increment increment, long until) throws Exception {
        Count count = new Count(0, 0);
        while (System.nanoTime() - until < 0) {
            increment.run();
            count = count.plus(new Count(1, System.nanoTime() - until < 0 ? 1 : 0));
        }
        return count;
    }

    private static String add(Increment increment, ExecutorService pool, int threads, Duration time) throws Exception {
        long until = System.nanoTime() + time.toNanos();
        Callable<Count> work = () -> addUntil(increment, until);
        Count sum = new Count(0, 0);
        for (Future<Count> count : pool.invokeAll(Collections.nCopies(threads, work))) {
            sum = sum.plus(count.get());
        }
        return sum.all + " " + sum.measured;
    }
}
