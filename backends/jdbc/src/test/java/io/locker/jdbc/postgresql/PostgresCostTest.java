package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.Repetitions;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What a lock costs: round trips, connections, rows. */
@Isolated
@Tag("ci")
final class PostgresCostTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final LockName NAME = new LockName("cost/42");

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(server);
    private final PostgresProxy proxy = new PostgresProxy(server.port());

    @AfterEach
    void removeThePlace() {
        proxy.close();
        testSchema.close();
    }

    private Locker open(Duration lease) {
        return Locker.open(
                proxy.through(testSchema.address()), LockerOptions.defaults().withLease(lease));
    }

    /** Returns the number of round trips that some work takes. */
    private int roundTripsOf(Work work) throws Exception {
        int before = proxy.roundTrips();
        work.run();
        return proxy.roundTrips() - before;
    }

    private interface Work {
        void run() throws Exception;
    }

    @Nested
    class RoundTrips {

        @Test
        void anAcquireAndAReleaseTakeOneRoundTripEach() throws Exception {
            // With a frozen clock, the client does not start its search for dead holders.
            LockerOptions options = LockerOptions.defaults().withLease(LONG).withTime(new VirtualTime());
            try (Locker locker = Locker.open(proxy.through(testSchema.address()), options)) {
                locker.lock("warm").acquire().release();
                List<Hold> holds = new ArrayList<>();
                List<Integer> ofAcquires = new ArrayList<>();
                for (int i = 0; i < 20; i++) {
                    DistributedLock lock = locker.lock("lock " + i);
                    ofAcquires.add(roundTripsOf(() -> holds.add(lock.acquire())));
                }
                List<Integer> ofReleases = new ArrayList<>();
                for (Hold hold : holds) {
                    ofReleases.add(roundTripsOf(hold::release));
                }
                DistributedLock again = locker.lock("lock 1");
                int ofBoth = roundTripsOf(() -> again.acquire().release());

                assertThat(ofAcquires).hasSize(20).containsOnly(1);
                assertThat(ofReleases).hasSize(20).containsOnly(1);
                assertThat(ofBoth).isEqualTo(2);
            }
        }

        @Test
        void aHeartbeatTakesOneRoundTripForAnyNumberOfHolds() throws Exception {
            Duration lease = Duration.ofMillis(1500);
            Duration counted = lease.multipliedBy(2);
            try (Locker locker = open(lease)) {
                List<Hold> holds = new ArrayList<>();
                for (int i = 0; i < 100; i++) {
                    holds.add(locker.lock("lock " + i).acquire());
                }

                // The search for dead holders comes once a minute, and may distort a count or two.
                int beats = 0;
                for (int count = 0; count < 4 && (beats < 4 || beats > 13); count++) {
                    beats = roundTripsOf(() -> Await.letPass(counted));
                }

                holds.forEach(hold -> Await.staysValid(Duration.ZERO, hold));
                if (beats < 4) {
                    throw new Await.OutOfTime("The heartbeats fell behind. beats=" + beats, null);
                }
                // At most one every 250 ms, and one more at the ends.
                assertThat(beats).isBetween(4, 13);
            }
        }

        @Test
        void eachStoreOperationTakesOneRoundTrip() throws Exception {
            try (StoreBackend store = PostgresTestSchema.open(proxy.through(testSchema.address()), LONG)) {
                assertThat(roundTripsOf(() -> store.read(NAME))).isOne();
                assertThat(roundTripsOf(() -> store.post(NAME, List.of("a", "b"), Set.of("nobody"))))
                        .isOne();
                Swap loses = new Swap(NAME, 42, "x", Taken.NOTHING, Set.of());
                assertThat(roundTripsOf(() -> assertThat(
                                        store.compareAndSet(loses).record().inbox())
                                .hasSize(2)))
                        .isOne();
                assertThat(roundTripsOf(() -> store.names("", "", 10))).isOne();
                // A client's first session also reads the server's record, and the first of all writes and rereads it.
                NewSession first = new NewSession("first", LONG, "holder");
                assertThat(roundTripsOf(() -> store.sessions().open(first, new WakeRecorder())))
                        .isEqualTo(4);
                NewSession session = new NewSession("one", LONG, "holder");
                assertThat(roundTripsOf(() -> store.sessions().open(session, new WakeRecorder())))
                        .isOne();
                assertThat(roundTripsOf(() -> store.sessions().beat("one"))).isOne();
                assertThat(roundTripsOf(() -> store.sessions().bury(Set.of("one", "two", "three"))))
                        .isOne();
                assertThat(roundTripsOf(() -> store.sessions().close("one"))).isOne();
            }
        }
    }

    @Nested
    class Connections {

        @Test
        @DetectsKnownFault("U15")
        void aThousandHoldsNeedOnlyAFewConnections() throws Exception {
            try (Locker locker = open(LONG)) {
                ExecutorService threads = Executors.newFixedThreadPool(16);
                try {
                    List<Future<Hold>> holds = IntStream.range(0, 1_000)
                            .mapToObj(i -> threads.submit(
                                    () -> locker.lock("lock " + i).acquire()))
                            .toList();
                    for (Future<Hold> hold : holds) {
                        assertThat(Await.get(hold).isValid()).isTrue();
                        // Four for requests, one for heartbeats, one to listen.
                        assertThat(proxy.connections()).isLessThanOrEqualTo(6);
                    }
                } finally {
                    threads.shutdownNow();
                }
            }
            Await.until("all connections are closed", () -> proxy.connections() == 0);
        }

        @Test
        void aClientThatHoldsAndListensUsesTwoConnections() throws Exception {
            try (Locker holder = open(LONG)) {
                holder.lock("cost/42").acquire();
                PostgresTestSchema.requirePush(holder.capabilities());
                assertThat(proxy.connections()).isEqualTo(2);
            }
        }
    }

    @Nested
    class Rows {

        @Test
        @DetectsKnownFault("U8")
        @Tag("scales")
        void manyNamesLeaveNoRows() throws Exception {
            int names = Repetitions.of(500, 2_000, 20_000);
            int threads = 4;
            long begin = System.nanoTime();
            ExecutorService workers = Executors.newFixedThreadPool(threads);
            try (Locker locker =
                    Locker.open(testSchema.address("connections=" + threads), PostgresTestSchema.PATIENT)) {
                List<Future<Boolean>> parts = IntStream.range(0, threads)
                        .mapToObj(part -> workers.submit(() -> {
                            for (int i = part; i < names; i += threads) {
                                locker.lock("name/" + i).acquire().release();
                            }
                            return true;
                        }))
                        .toList();
                for (Future<Boolean> part : parts) {
                    assertThat(Await.get(part, Duration.ofMinutes(3))).isTrue();
                }
                assertThat(testSchema.rows()).hasSizeLessThanOrEqualTo(1);
            } finally {
                workers.shutdownNow();
            }
            assertThat(testSchema.rows()).isEmpty();
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            PostgresLoad.tell(names + " locked and released in " + took.toMillis() + " ms");
        }

        @Test
        void rowsOfDeadSessionsAreRemovedUnprompted() throws Exception {
            try (StoreBackend dies = testSchema.open();
                    Locker lives = open(Duration.ofSeconds(6))) {
                lives.lock("cost/42").acquire();
                for (int i = 0; i < 50; i++) {
                    dies.sessions()
                            .open(new NewSession("dead" + i, Duration.ofMillis(100), "holder"), new WakeRecorder());
                }

                Await.until(
                        "the dead are gone",
                        () -> testSchema
                                .queryColumn("select id from SCHEMA.locker_session where id like 'dead%'")
                                .isEmpty());
            }
        }
    }
}
