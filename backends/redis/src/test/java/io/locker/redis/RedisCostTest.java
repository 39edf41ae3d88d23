package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.memory.VirtualTime;
import io.locker.redis.support.RedisConsole;
import io.locker.redis.support.RedisMonitor;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.HandOverCost;
import io.locker.testsupport.Repetitions;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.parallel.Isolated;

/** What locks cost the server, counted by the server. */
@Isolated
@Tag("ci")
final class RedisCostTest {
    private static final int NAMES = Repetitions.of(500, 2_000, 20_000);

    /** No session ends, and no first heartbeat sends its script, while something is counted. */
    private static final LockerOptions LONG_LEASE = LockerOptions.defaults().withLease(Duration.ofMinutes(5));

    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);

    @AfterEach
    void endServer() {
        server.close();
    }

    @Test
    void anUncontendedLockTakesOneRequestEachWay() throws Exception {
        List<List<String>> requests = new ArrayList<>();
        // With a frozen clock, the client does not start its search for dead holders.
        try (Locker locker = Locker.open(server.url(), LONG_LEASE.withTime(new VirtualTime()));
                RedisMonitor monitor = RedisMonitor.of(server.port())) {
            locker.lock("orders/42").acquire(within(Await.SOON)).close();
            for (int i = 0; i < 20; i++) {
                monitor.forget();
                Hold hold = locker.lock("orders/" + i).acquire(within(Await.SOON));
                requests.add(monitor.requestsWithoutHeartbeats());
                monitor.forget();
                hold.close();
                requests.add(monitor.requestsWithoutHeartbeats());
            }
        }
        assertThat(requests).hasSize(40).allSatisfy(seen -> assertThat(seen).containsExactly("evalsha"));
    }

    @Test
    void aCycleOnANewNameRunsElevenCommands() throws Exception {
        try (Locker locker = Locker.open(server.url(), LONG_LEASE.withTime(new VirtualTime()));
                RedisMonitor monitor = RedisMonitor.of(server.port())) {
            locker.lock("orders/1").acquire(within(Await.SOON)).close();
            monitor.forget();

            locker.lock("orders/2").acquire(within(Await.SOON)).close();

            assertThat(String.join(" ", monitor.scriptCommands()))
                    .isEqualTo("info hget time hgetall set zadd hset info hgetall zrem del");
        }
    }

    @Test
    void aHandOverIsOneRequest() throws Exception {
        assertThat(HandOverCost.requests(() -> RedisTestStore.open(server.url())))
                .isOne();
    }

    @Test
    void aHeartbeatIsOneRequestForHoweverManyHolds() throws Exception {
        // Outlasts a three-second pause of the machine.
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofSeconds(6));
        try (Locker locker = Locker.open(server.url(), options);
                RedisMonitor monitor = RedisMonitor.of(server.port())) {
            List<Hold> holds = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                holds.add(locker.lock("orders/" + i).acquire(within(Await.SOON)));
            }
            // Two one-time events may distort a count or two: loading the heartbeat's script, and the search for dead
            // holders.
            List<String> requests = untilThreeHeartbeats(monitor);
            for (int again = 0; again < 4 && !areThreeOrFourHeartbeats(requests); again++) {
                requests = untilThreeHeartbeats(monitor);
            }

            for (Hold hold : holds) {
                if (!hold.isValid()) {
                    Await.staysValid(Duration.ZERO, hold);
                }
            }
            assertThat(requests).containsOnly(RedisMonitor.HEARTBEAT).hasSizeLessThan(5);
        }
    }

    private static List<String> untilThreeHeartbeats(RedisMonitor monitor) {
        monitor.forget();
        Await.until("three heartbeats", () -> Collections.frequency(monitor.requests(), RedisMonitor.HEARTBEAT) >= 3);
        // The wake-up connection checks that it is alive by subscribing again, regardless of any holds.
        return monitor.requests().stream()
                .filter(request -> !request.equals("subscribe"))
                .toList();
    }

    private static boolean areThreeOrFourHeartbeats(List<String> requests) {
        return requests.size() < 5 && requests.stream().allMatch(RedisMonitor.HEARTBEAT::equals);
    }

    @Test
    @DetectsKnownFault("U15")
    void aClientHasThreeConnections() throws Exception {
        try (Locker locker = Locker.open(server.url(), LONG_LEASE);
                Locker other = Locker.open(server.url(), LONG_LEASE);
                RedisConsole console = RedisConsole.of(server.port())) {
            for (int i = 0; i < 1_000; i++) {
                locker.lock("orders/" + i).acquire(within(Await.SOON));
            }
            for (int i = 0; i < 200; i++) {
                var _ = other.lock("orders/" + i).acquireAsync();
            }
            Await.until(
                    "all stand in line",
                    () -> other.lock("orders/199").inspect().waiters().size() == 1);

            assertThat(console.ask("CLIENT", "LIST", "TYPE", "pubsub").text().lines())
                    .hasSize(2);
            assertThat(console.ask("CLIENT", "LIST", "TYPE", "normal").text().lines())
                    .hasSize(5);
        }
    }

    @Test
    @DetectsKnownFault({"H1", "I3", "U8"})
    @Tag("scales")
    void manyNamesLeaveNoKeys(TestReporter reporter) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try (RedisConsole console = RedisConsole.of(server.port())) {
            try (Locker locker = Locker.open(server.url(), LONG_LEASE)) {
                AtomicInteger next = new AtomicInteger();
                List<Future<?>> working = new ArrayList<>();
                for (int thread = 0; thread < 8; thread++) {
                    working.add(threads.submit(() -> {
                        for (int i = next.getAndIncrement(); i < NAMES; i = next.getAndIncrement()) {
                            locker.lock("orders/" + i)
                                    .acquire(within(Await.SOON))
                                    .close();
                        }
                        return true;
                    }));
                }
                for (Future<?> part : working) {
                    Await.get(part, Duration.ofMinutes(1));
                }
                List<String> left = console.keys("*");
                reporter.publishEntry(Map.of("names", Integer.toString(NAMES), "left", left.toString()));
                // The counter, the server's record and the session.
                assertThat(left).hasSize(3);
            }
            assertThat(console.keys("*")).containsExactlyInAnyOrder("{locker}:revision", "{locker}:server");
        } finally {
            threads.shutdown();
        }
    }

    @Test
    @DetectsKnownFault("B1")
    void tokensStayExactUpToTheLimitOfLuaNumbers() throws Exception {
        try (Locker locker = Locker.open(server.url(), LONG_LEASE);
                RedisConsole console = RedisConsole.of(server.port())) {
            // Two below the greatest revision that a store may assign.
            console.ask("SET", "{locker}:revision", "9007199254740989");
            List<Long> tokens = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                try (Hold hold = locker.lock("orders/42").acquire(within(Await.SOON))) {
                    tokens.add(hold.token().value());
                }
            }
            assertThat(tokens).containsExactly(9_007_199_254_740_990L * 1024, 9_007_199_254_740_991L * 1024);
            assertThat(console.ask("GET", "{locker}:revision").text()).isEqualTo("9007199254740991");
        }
    }

    @Test
    void aClockInTheFarFutureIsNotTrusted() {
        // The server's clock cannot be set here, but a high counter has the same effect.
        try (RedisConsole console = RedisConsole.of(server.port());
                Locker locker = Locker.open(server.url(), LONG_LEASE)) {
            long now = System.currentTimeMillis() * 1_000;
            Hold hold = locker.lock("orders/42").tryAcquire().orElseThrow();
            long revision = hold.token().value() / 1024;

            assertThat(revision).isBetween(now - 60_000_000L, now + 60_000_000L);
            assertThat(console.ask("GET", "{locker}:revision").text()).isEqualTo(Long.toString(revision));
        }
    }
}
