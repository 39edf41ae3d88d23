package io.locker.testsupport.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.FaultProxy.Direction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The release of a lock that the server cannot write, amid the acquires and releases of other locks. */
public final class StuckLock {
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** On MySQL, none of the other names has the stripe of this one. */
    private static final String NAME = "stuck";

    /** The pairs of calls that take all places for requests of their own, and those that then queue. */
    private static final int PAIRS = 4;

    /** Long enough for callers to start, and for their queue to be sent. */
    private static final Duration START = Duration.ofMillis(250);

    private static final AcquireOptions PATIENTLY = AcquireOptions.within(Await.EVENTUALLY);

    /** Makes the writes of one lock hang or fail. */
    public interface Fault {
        /**
         * Begins the fault.
         *
         * @param name the only lock that is held
         * @return what ends the fault
         * @throws Exception if the fault cannot begin
         */
        AutoCloseable begin(String name) throws Exception;
    }

    private StuckLock() {}

    /**
     * Leaves a transaction open, as an operator might.
     *
     * @param connection a connection for this purpose alone
     * @param sql the statement that locks the row
     * @return what ends the transaction and closes the connection
     * @throws SQLException if the statement fails
     */
    public static AutoCloseable inTransaction(Connection connection, String sql) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            assertThat(statement.executeQuery(sql).next()).as("a row is locked").isTrue();
        }
        return connection;
    }

    @SuppressWarnings("try") // the fault lasts for the length of the block
    static void assertSparesOtherCallers(Locker client, FaultProxy proxy, Fault fault) throws Exception {
        client.lock("first").acquire(PATIENTLY).close();
        // A change feed that has just begun makes the client read its locks, and the release would wait behind that.
        Await.letPass(START.multipliedBy(3));
        Hold stuck = client.lock(NAME).acquire(PATIENTLY);
        try (AutoCloseable blocked = fault.begin(NAME)) {
            List<Callable<Boolean>> ahead = releasesAndTries(client, "ahead/", PAIRS);
            List<Callable<Boolean>> beside = releasesAndTries(client, "beside/", PAIRS);
            beside.add(PAIRS, () -> stuck.release() == Release.RELEASED);
            proxy.block(Direction.REPLIES);
            List<Future<Boolean>> results = startTogether(ahead);
            results.addAll(startTogether(beside));
            proxy.thaw();
            Future<Boolean> ofStuck = results.remove(ahead.size() + PAIRS);
            for (Future<Boolean> result : results) {
                assertThat(Await.get(result)).isTrue();
            }
            assertThat(ofStuck)
                    .as("the release of the stuck lock")
                    .satisfiesAnyOf(
                            call -> assertThat(call).isNotDone(),
                            call -> assertThat(call).failsWithin(Duration.ZERO));
        }
    }

    static List<Callable<Boolean>> releasesAndTries(Locker client, String prefix, int pairs)
            throws InterruptedException {
        List<Callable<Boolean>> calls = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            Hold held = client.lock(prefix + "held" + i).acquire(PATIENTLY);
            DistributedLock free = client.lock(prefix + "free" + i);
            calls.add(() -> held.release() == Release.RELEASED);
            calls.add(() -> free.tryAcquire().isPresent());
        }
        return calls;
    }

    /**
     * A barrier would let each thread wake the next one, which takes seconds on a busy machine. Callers that arrive so
     * slowly share no request.
     */
    static List<Future<Boolean>> startTogether(List<Callable<Boolean>> calls) throws InterruptedException {
        CountDownLatch ready = new CountDownLatch(calls.size());
        CompletableFuture<Boolean> start = new CompletableFuture<>();
        List<Future<Boolean>> results = new ArrayList<>();
        for (Callable<Boolean> call : calls) {
            FutureTask<Boolean> task = new FutureTask<>(() -> {
                ready.countDown();
                start.join();
                return call.call();
            });
            DaemonThreads.start("caller", task);
            results.add(task);
        }
        ready.await();
        start.complete(true);
        Await.letPass(START);
        return results;
    }
}
