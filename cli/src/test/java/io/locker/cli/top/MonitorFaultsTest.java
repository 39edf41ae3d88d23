package io.locker.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.PartitionedLog;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServers;
import io.locker.ui.model.ClientSource;
import io.locker.ui.model.LockSource;
import io.locker.ui.model.Monitor;
import io.locker.ui.model.ObservedLock;
import io.locker.ui.model.Search;
import io.locker.ui.model.View;
import io.locker.ui.web.UiApi;
import io.locker.ui.web.UiRequest;
import io.locker.ui.web.Viewer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants faults and sound set-ups on real backends, and checks what {@code top} and the page say about them. */
@Tag("ci")
final class MonitorFaultsTest {
    private static final AcquireOptions PLAIN = AcquireOptions.defaults();
    private static final int KAFKA_PARTITIONS = 8;

    /** A set-up, and the number of cycles and of elections without a leader that it has. */
    enum Setup {
        DEADLOCK(1, 0),
        DEADLOCK_WITH_OWN_LEASES(1, 0),
        DEADLOCK_IN_UPDATE_MODE(1, 0),
        CANDIDATE_BEHIND_A_HOLD(0, 1),
        CONTENTION(0, 0),
        CROSSED_ELECTIONS(0, 0);

        final int cycles;
        final int leaderless;

        Setup(int cycles, int leaderless) {
            this.cycles = cycles;
            this.leaderless = leaderless;
        }
    }

    @ParameterizedTest
    @EnumSource
    void plantedFaultsAreReportedOnFiles(Setup setup, @TempDir Path directory) throws InterruptedException {
        check(setup, "file:" + directory);
    }

    @ParameterizedTest
    @EnumSource
    void plantedFaultsAreReportedOnRedis(Setup setup) throws InterruptedException {
        check(setup, TestServers.shared(RedisLaunchConfig.PLAIN).url() + "?prefix=" + UUID.randomUUID());
    }

    @ParameterizedTest
    @EnumSource(names = {"DEADLOCK", "CROSSED_ELECTIONS"})
    @Tag("slow")
    void plantedFaultsAreReportedAcrossKafkaPartitions(Setup setup) throws InterruptedException {
        assertThat(PartitionedLog.partitionOf(new LockName("a"), KAFKA_PARTITIONS))
                .isNotEqualTo(PartitionedLog.partitionOf(new LockName("b"), KAFKA_PARTITIONS));
        check(setup, TestServers.shared(KafkaLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID() + "?replication=1");
    }

    private static void check(Setup setup, String address) throws InterruptedException {
        try (Locker one = open(address, "web-1:11");
                Locker two = open(address, "web-2:22");
                LockSource source = new ClientSource(address, () -> open(address, "observer"))) {
            plant(setup, one, two);
            Await.until("both locks have a waiter", () -> isAwaited(one, "a") && isAwaited(one, "b"));

            View view = Monitor.readOnce(source, new SkippingTime());
            List<String> top = new TopFrame(view, new Search(""), Optional.empty()).lines(20);

            assertThat(top).filteredOn(line -> line.startsWith("CYCLE")).hasSize(setup.cycles);
            assertThat(top).filteredOn(line -> line.startsWith("NO LEADER")).hasSize(setup.leaderless);
            assertThat(pageStatus(source))
                    .contains("\"cycles\":" + setup.cycles, "\"leaderless\":" + setup.leaderless)
                    .contains("\"selfWaits\":0", "\"clients\":2");
        }
    }

    private static Locker open(String address, String holder) {
        LockerOptions options = LockerOptions.defaults().withHolder(holder).withLease(Duration.ofMinutes(10));
        return Locker.open(address, options.withRequestTimeout(Await.EVENTUALLY));
    }

    private static boolean isAwaited(Locker client, String name) {
        return !client.lock(name).inspect().waiters().isEmpty();
    }

    private static void plant(Setup setup, Locker one, Locker two) throws InterruptedException {
        switch (setup) {
            case DEADLOCK -> cross(one::lock, two::lock, PLAIN);
            case DEADLOCK_WITH_OWN_LEASES -> cross(one::lock, two::lock, PLAIN.lease(Duration.ofMinutes(5)));
            case DEADLOCK_IN_UPDATE_MODE ->
                cross(name -> one.lock(name).update(), name -> two.lock(name).update(), PLAIN.purpose("reprice"));
            case CANDIDATE_BEHIND_A_HOLD -> {
                one.lock("a").acquire();
                two.election("a").join("two");
                block(one, two, "b");
            }
            case CONTENTION -> {
                block(one, two, "a");
                block(one, two, "b");
            }
            case CROSSED_ELECTIONS -> {
                elect(one, two, "a");
                elect(two, one, "b");
            }
        }
    }

    private static void cross(
            Function<String, DistributedLock> one, Function<String, DistributedLock> two, AcquireOptions outer)
            throws InterruptedException {
        one.apply("a").acquire(outer);
        two.apply("b").acquire(outer);
        var unusedWaitForB = one.apply("b").acquireAsync(PLAIN.purpose("inner 1"));
        var unusedWaitForA = two.apply("a").acquireAsync(PLAIN.purpose("inner 2"));
    }

    private static void block(Locker holder, Locker waiter, String name) throws InterruptedException {
        holder.lock(name).acquire();
        var unusedWait = waiter.lock(name).acquireAsync();
    }

    private static void elect(Locker leader, Locker next, String name) throws InterruptedException {
        assertThat(leader.election(name).join("leader").awaitLeadership(Await.EVENTUALLY))
                .isPresent();
        next.election(name).join("next");
    }

    /** Returns the page's status once it has observed the locks for long enough to raise any alarm. */
    private static String pageStatus(LockSource source) {
        VirtualTime time = new VirtualTime();
        try (Monitor monitor = new Monitor(source, Monitor.INTERVAL, time)) {
            Await.until(
                    "the first read", () -> monitor.look(null).overview().scan().complete());
            long enough = time.nanos() + ObservedLock.PERSISTENCE.toNanos();
            Await.until("a later read", () -> {
                time.advance(Monitor.INTERVAL);
                List<ObservedLock> locks = monitor.look(null).overview().locks();
                return locks.size() == 2 && locks.stream().allMatch(lock -> lock.readAt() >= enough);
            });
            return new UiApi(monitor, null)
                    .answer(new UiRequest("GET", "api/status", "", ""), new ReadOnlyViewer())
                    .text();
        }
    }

    private static final class ReadOnlyViewer implements Viewer {
        @Override
        public Breaking breaking() {
            return Breaking.OFF;
        }

        @Override
        public boolean breakHolds(LockName name, String reason, FencingToken token) {
            throw new AssertionError("A read must not change anything.");
        }
    }
}
