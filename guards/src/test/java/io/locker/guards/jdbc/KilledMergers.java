package io.locker.guards.jdbc;

import io.locker.LockerOptions;
import io.locker.api.LockException;
import io.locker.api.MergeBatch;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.TextCodec;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.PauseFreeTime;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.contract.StoreLockSubject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** Clients that add 1 to a thing through a merge point, while one after the other is killed and replaced. */
final class KilledMergers {
    private static final AtomicLong PLACES = new AtomicLong();
    private static final int CLIENTS = 3;
    private static final int CALLERS = 3;
    private static final Duration LEASE = Duration.ofMillis(400);

    private final StoreLockSubject subject;
    private final MergePoint.Worker<Integer, Long> worker;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Merger> mergers = new ArrayList<>();
    /** What each caller was told: the sum after his operation. */
    final Queue<Long> results = new ConcurrentLinkedQueue<>();
    /** What must not happen. */
    final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /** One client and its callers. */
    private final class Merger {
        private final Client client = subject.open(
                LockerOptions.defaults().withTime(PauseFreeTime.INSTANCE).withLease(LEASE));
        private final List<Future<?>> callers = new ArrayList<>();
        private volatile boolean ends;

        Merger() {
            MergePoint<Integer, Long> point = client.locker()
                    .mergePoint(
                            "thing",
                            MergeOptions.of(
                                    TextCodec.of(String::valueOf, Integer::valueOf),
                                    TextCodec.of(String::valueOf, Long::valueOf)),
                            worker);
            for (int i = 0; i < CALLERS; i++) {
                callers.add(threads.submit(() -> addUntilTheEnd(point)));
            }
        }

        private void addUntilTheEnd(MergePoint<Integer, Long> point) {
            try {
                while (!ends) {
                    results.add(point.submit(1, Await.SOON));
                }
            } catch (LockException | IllegalStateException killed) {
                if (!ends) {
                    failures.add(killed);
                }
            } catch (InterruptedException | RuntimeException e) {
                failures.add(e);
            }
        }

        void kill() {
            ends = true;
            client.faults().cutOff();
        }

        void end() throws Exception {
            ends = true;
            for (Future<?> caller : callers) {
                Await.get(caller);
            }
            client.locker().close();
        }
    }

    KilledMergers(MergePoint.Worker<Integer, Long> worker) {
        this.worker = worker;
        BackendUri uri = BackendUri.parse("memory:killed-mergers-" + PLACES.incrementAndGet());
        subject = new StoreLockSubject(options -> (StoreBackend)
                new MemoryBackendProvider().open(new OpenRequest(uri, options.requestTimeout(), options.time())));
    }

    /** Kills so many, each after some more results. */
    void run(int kills, Random random) throws Exception {
        List<Merger> killed = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            mergers.add(new Merger());
        }
        for (int i = 0; i < kills; i++) {
            int wanted = results.size() + 1 + random.nextInt(20);
            Await.until("some more are added", () -> results.size() >= wanted || !failures.isEmpty());
            Merger victim = mergers.remove(random.nextInt(CLIENTS));
            victim.kill();
            killed.add(victim);
            mergers.add(new Merger());
        }
        for (Merger merger : mergers) {
            merger.end();
        }
        for (Merger victim : killed) {
            victim.client.locker().close();
            for (Future<?> caller : victim.callers) {
                Await.get(caller);
            }
        }
        threads.shutdown();
    }

    /** Adds all operations of a batch, and keeps a journal in which none can be twice. */
    static void add(Connection connection, MergeBatch<Integer, Long> batch) throws SQLException {
        long sum = sum(connection);
        try (PreparedStatement entry = connection.prepareStatement("insert into journal (id) values (?)")) {
            for (MergedOperation<Integer, Long> one : batch.operations()) {
                sum += one.value();
                one.settle(sum);
                entry.setString(1, one.id().toString());
                entry.executeUpdate();
            }
        }
        JdbcGuardTestBase.set(connection, sum);
    }

    private static long sum(Connection connection) throws SQLException {
        return number(connection, "select last_token from thing where id = 1");
    }

    static long entries(DataSource connections) throws SQLException {
        try (Connection connection = connections.getConnection()) {
            return number(connection, "select count(*) from journal");
        }
    }

    private static long number(Connection connection, String sql) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet row = query.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }
}
