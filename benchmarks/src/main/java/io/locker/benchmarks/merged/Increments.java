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
import io.locker.benchmarks.lab.ChildState;
import io.locker.benchmarks.lab.Command;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.guards.jdbc.JdbcMergeGuard;
import java.io.Serializable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/** The commands for a child process whose threads add 1 to one row, as often as they can. */
final class Increments {
    static final int EXIT_CODE_OF_DEATH = 3;

    private static final TextCodec<Long> NUMBER = TextCodec.of(String::valueOf, Long::valueOf);
    private static final MergeOptions<Long, Long> NUMBERS = MergeOptions.of(NUMBER, NUMBER);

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
    record Count(long all, long measured) implements Serializable {
        Count plus(Count other) {
            return new Count(all + other.all, measured + other.measured);
        }
    }

    private Increments() {}

    /** How increments exclude each other. */
    enum Way {
        LOCKED,
        MERGED
    }

    /** Opens the client and the database. It takes the address of the locks, a lock name, and the row's JDBC URL. */
    record Open(String locks, String name, String row) implements Command<Boolean> {
        @Override
        public Boolean run(ChildState state) {
            DataSource database = pool(row);
            Locker locker = Locker.open(locks, PATIENT);
            state.put(Locker.class, "", locker);
            state.put(Increment.class, Way.LOCKED.name(), locked(locker.lock(name), database));
            state.put(Increment.class, Way.MERGED.name(), merged(locker, name, database));
            return true;
        }
    }

    /** Runs one round. */
    record Add(Way way, int threads, Duration time) implements Command<Count> {
        @Override
        public Count run(ChildState state) throws Exception {
            return add(state.get(Increment.class, way.name()), state.threads(), threads, time);
        }
    }

    /**
     * Applies the increments of others, and halts the process at random while it has the turn, before a commit or right
     * after one. It adds 0 itself, so the sum has to be what the survivors counted.
     */
    record DieInTurn(Open place, int seed) implements Command<Boolean> {
        @Override
        public Boolean run(ChildState state) throws Exception {
            Random random = new Random(seed);
            MergePoint.Worker<Long, Long> guarded = new JdbcMergeGuard()
                    .worker(pool(place.row), (connection, batch) -> {
                        addAll(connection, batch);
                        perhapsDie(random);
                    });
            try (Locker locker =
                    Locker.open(place.locks, LockerOptions.defaults().withLease(Duration.ofSeconds(2)))) {
                MergePoint<Long, Long> point = locker.mergePoint(place.name, NUMBERS, batch -> {
                    guarded.apply(batch);
                    perhapsDie(random);
                });
                while (true) {
                    long _ = point.submit(0L);
                }
            }
        }

        private static void perhapsDie(Random random) {
            if (random.nextInt(8) == 0) {
                Runtime.getRuntime().halt(EXIT_CODE_OF_DEATH);
            }
        }
    }

    private static HikariDataSource pool(String url) {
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
                locker.mergePoint(name, NUMBERS, new JdbcMergeGuard().worker(database, Increments::addAll));
        return () -> {
            long _ = point.submit(1L);
        };
    }

    private static void addAll(Connection connection, MergeBatch<Long, Long> batch) throws SQLException {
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

    private static Count add(Increment increment, ExecutorService pool, int threads, Duration time) throws Exception {
        long until = System.nanoTime() + time.toNanos();
        Callable<Count> work = () -> addUntil(increment, until);
        Count sum = new Count(0, 0);
        for (Future<Count> count : pool.invokeAll(Collections.nCopies(threads, work))) {
            sum = sum.plus(count.get());
        }
        return sum;
    }
}
