package io.locker.rabbitmq;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a client that joins a long log. */
@Tag("slow")
final class RabbitLateJoinTest {
    private static final int BATCH = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The entries between two snapshots, plus those appended while the next one is saved. */
    private static final int BETWEEN_SNAPSHOTS = 15_000;

    @Test
    void aNewcomerJoinsFromTheSnapshot() throws Exception {
        try (RabbitTestStream testStream = RabbitTestStream.shared()) {
            joins(testStream, 25_000);
        }
    }

    @Test
    void aSearchThatTimesOutResumesWhereItStopped() throws Exception {
        try (RabbitTestStream testStream = RabbitTestStream.shared();
                LogBackend log = testStream.open();
                LogBackend slow = RabbitTestStream.open(testStream.uri(), Duration.ofSeconds(30), new HastyTime())) {
            Snapshot saved = new Snapshot(log.append("first"), "the table");
            log.save(saved);
            testStream.operate(channel -> fill(channel, testStream.stream(), log.madeAt(), BATCH));

            int timeouts = 0;
            boolean reportedProgress = false;
            Optional<Snapshot> found = Optional.empty();
            while (found.isEmpty() && timeouts < 50) {
                try {
                    found = Optional.of(slow.newest().orElseThrow());
                } catch (BackendUnavailableException e) {
                    timeouts++;
                    reportedProgress |= slow.isLoadingSnapshot();
                }
            }

            assertThat(found).contains(saved);
            assertThat(reportedProgress).isTrue();
            assertThat(slow.isLoadingSnapshot()).isFalse();
        }
    }

    /** A clock that gains ten milliseconds whenever it is read, so that each message seems to come slowly. */
    private static final class HastyTime implements TimeSource {
        private final AtomicLong gained = new AtomicLong();

        @Override
        public long nanos() {
            return TimeSource.system().nanos() + gained.addAndGet(10_000_000L);
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return TimeSource.system().at(atNanos - gained.get(), task);
        }
    }

    @Test
    @Timeout(600)
    void aNewcomerToAMillionEntriesJoinsFromTheSnapshot() throws Exception {
        try (TestServer server = TestServers.own(RabbitLaunchConfig.PLAIN);
                RabbitTestStream testStream = RabbitTestStream.on(server)) {
            joins(testStream, 1_000_000);
        }
    }

    private static void joins(RabbitTestStream testStream, int records) throws Exception {
        try (Locker stays = Locker.open(testStream.uri());
                LogBackend log = testStream.open()) {
            Hold held = stays.lock("held").acquire(within(Await.SOON).lease(Duration.ofMinutes(10)));
            testStream.operate(channel -> fill(channel, testStream.stream(), log.madeAt(), records));
            // The running client must apply all these entries before it can get a lock, and fails until then.
            Await.until(PATIENCE, "all is applied", () -> getsOne(stays));
            Await.until(PATIENCE, "a late snapshot is saved", () -> hasSnapshotAfter(log, records - BETWEEN_SNAPSHOTS));

            long before = usedMemory();
            long start = System.nanoTime();
            try (Locker newcomer = Locker.open(testStream.uri())) {
                assertThat(newcomer.lock("held").inspect().isFree()).isFalse();
                Duration joined = Await.inTime(start, Duration.ofSeconds(20), "a newcomer joins");
                System.out.printf(
                        "newcomer after %d entries: %d ms, heap %+d KB%n",
                        records, joined.toMillis(), (usedMemory() - before) / 1_024);

                assertThat(held.isValid()).isTrue();
            }
        }
    }

    private static boolean getsOne(Locker locker) {
        try {
            Optional<Hold> hold = locker.lock("other").tryAcquire();
            hold.ifPresent(Hold::close);
            return hold.isPresent();
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        }
    }

    /** A search of a long stream can outlast one request. The next call then continues it. */
    private static boolean hasSnapshotAfter(LogBackend log, long index) {
        try {
            return log.newest().filter(newest -> newest.index() > index).isPresent();
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        }
    }

    private static long usedMemory() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static void fill(Channel channel, String stream, long made, int records) throws IOException {
        channel.confirmSelect();
        try {
            for (int i = 1; i <= records; i++) {
                String entry = "locker-log 1 filler " + i + "\nbeat nobody-of-these-" + i % 1_000;
                channel.basicPublish("", stream, null, RabbitMessage.write(Kind.ENTRY, made, "filler " + i, entry));
                if (i % BATCH == 0) {
                    channel.waitForConfirmsOrDie(60_000);
                }
            }
        } catch (InterruptedException | TimeoutException e) {
            throw new IOException(e);
        }
    }
}
