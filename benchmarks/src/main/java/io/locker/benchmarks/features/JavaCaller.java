package io.locker.benchmarks.features;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.LockStatus;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MultiHold;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.guards.jdbc.JdbcGuard;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Uses the blocking methods of {@link Locker}. */
final class JavaCaller implements Caller {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final JdbcGuard guard = new JdbcGuard();
    private final HikariDataSource database;
    private final Locker locker;

    /** One thread's part of a call. It returns whether it had the expected result. */
    private interface Part {
        boolean run(String ownName) throws Exception;
    }

    JavaCaller(Setup setup) {
        locker = Locker.open(setup.address());
        database = SqlConnections.pool(setup.database());
    }

    Locker locker() {
        return locker;
    }

    @Override
    public void perform(Call call) throws Exception {
        String name = call.name();
        switch (call.feature()) {
            case LOCK -> locker.lock(name).acquire().close();
            case SHARED -> locker.lock(name).shared().acquire().close();
            case PERMIT -> locker.semaphore(name, Call.LIMIT).acquire(1).close();
            case MULTI -> acquireAll(call).close();
            case TICK -> together(call, job -> runs(job, call));
            case SKIP -> together(call, job -> !runs(job, call));
            case ELECTION -> together(call, candidate -> leads(name, candidate));
            case FLIGHT ->
                together(call, own -> locker.singleFlight(name).get(() -> name).equals(name));
            case MERGE -> {
                MergePoint<String, String> point =
                        locker.mergePoint(name, MergeOptions.text(), batch -> batch.settleAll(name));
                together(call, operation -> point.submit(operation).equals(name));
            }
            case GUARD -> write(call);
            case LIST -> {
                List<LockStatus> listed = new ArrayList<>();
                locker.forEachStatus(name, listed::add);
                call.require(listed.size() == call.size());
            }
        }
    }

    /** Runs a part for each of the call's names, all at the same time. */
    private void together(Call call, Part part) throws Exception {
        if (call.size() == 1) {
            call.require(part.run(call.names().get(0)));
            return;
        }
        List<Callable<Boolean>> parts = call.names().stream()
                .<Callable<Boolean>>map(name -> () -> part.run(name))
                .toList();
        for (Future<Boolean> result : threads.invokeAll(parts)) {
            call.require(result.get());
        }
    }

    MultiHold acquireAll(Call call) throws InterruptedException {
        return locker.all(call.names().toArray(String[]::new)).acquire();
    }

    private boolean runs(String job, Call call) throws InterruptedException {
        return locker.job(job).runOnceFor(call.tick(), call.tick().plus(Duration.ofDays(1)), hold -> {});
    }

    private boolean leads(String election, String name) throws InterruptedException {
        try (Candidate candidate = locker.election(election).join(name)) {
            return candidate.awaitLeadership(PATIENCE).isPresent();
        }
    }

    private void write(Call call) throws InterruptedException, SQLException {
        try (MultiHold rows = acquireAll(call);
                Connection connection = database.getConnection();
                PreparedStatement update = connection.prepareStatement(Call.UPDATE)) {
            connection.setAutoCommit(false);
            guard.check(connection, rows);
            update.setInt(1, call.size());
            call.require(update.executeUpdate() == call.size());
            connection.commit();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        locker.close();
        database.close();
    }
}
