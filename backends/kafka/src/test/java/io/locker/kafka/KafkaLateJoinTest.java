package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.kafka.KafkaRecordFormat.Kind;
import io.locker.kafka.KafkaTopics.ExistingTopics;
import io.locker.replica.LogEntry;
import io.locker.replica.LogEntryCodec;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a client that joins a long log, with and without a snapshot. Prints the time and memory used. */
@Timeout(600)
@Tag("ci")
final class KafkaLateJoinTest {
    private static final int SOME = 25_001; // odd, so that the last record is a release
    private static final int MANY = 1_000_001;
    private static final int AT_MOST_BEHIND = 30_000;
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Test
    void aNewcomerBeginsAtASnapshotWhereTheFirstRecordsAreGone() throws Exception {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=0s");
        try (Locker first = open(testTopic);
                Hold hold = first.lock("held").acquire()) {
            pump(testTopic, SOME);
            awaitSnapshot(testTopic, first, SOME - 15_000);
            try (LogBackend log = testTopic.open()) {
                Await.until("the first records are gone", () -> hasForgotten(log));
            }

            measure(testTopic, hold, "where the first records are gone");
        }
    }

    @Test
    @Tag("slow")
    void aNewcomerBeginsAtASnapshotOfAMillionRecords() throws Exception {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=1h");
        try (Locker first = open(testTopic);
                Hold hold = first.lock("held").acquire()) {
            pump(testTopic, MANY);
            long pumped = System.nanoTime();
            awaitSnapshot(testTopic, first, MANY - AT_MOST_BEHIND);
            System.out.printf("behind the pump: %d ms%n", millisSince(pumped));

            measure(testTopic, hold, "with a snapshot");
            forgetSnapshots(testTopic);
            measure(testTopic, hold, "without one");
        }
    }

    /** Waits until the first client has applied all entries, and a snapshot beyond the given index has been saved. */
    private static void awaitSnapshot(KafkaTestTopic testTopic, Locker first, long index) {
        Await.until(PATIENCE, "all is applied", () -> isFree(first, "pumped"));
        try (LogBackend log = testTopic.open()) {
            Await.until(
                    PATIENCE,
                    "a snapshot is new",
                    () -> log.newest().filter(newest -> newest.index() > index).isPresent());
        }
    }

    private static boolean hasForgotten(LogBackend log) {
        try {
            RecordingLogFollower.of(log, 1).close();
            return false;
        } catch (BackendUnavailableException forgotten) {
            return true;
        }
    }

    private static Locker open(KafkaTestTopic testTopic) {
        return Locker.open(
                testTopic.address(),
                LockerOptions.defaults().withLease(LEASE).withRequestTimeout(Duration.ofMinutes(2)));
    }

    private static boolean isFree(Locker locker, String name) {
        try {
            return locker.lock(name).inspect().holders().isEmpty();
        } catch (BackendUnavailableException stillCatchingUp) {
            return false;
        }
    }

    private static void measure(KafkaTestTopic testTopic, Hold hold, String how) throws Exception {
        long before = used();
        long start = System.nanoTime();
        try (Locker newcomer = open(testTopic)) {
            Await.until(PATIENCE, "the newcomer has caught up", () -> isFree(newcomer, "pumped"));
            assertThat(newcomer.lock("held").tryAcquire()).isEmpty();
            long joined = millisSince(start);
            System.out.printf("newcomer %s: %d ms, heap %+d KB%n", how, joined, (used() - before) / 1024);
            assertThat(hold.isValid()).isTrue();
        }
    }

    private static long millisSince(long start) {
        return (System.nanoTime() - start) / 1_000_000;
    }

    private static long used() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Deletes the snapshots, which a log that still has all its entries does not need. */
    private static void forgetSnapshots(KafkaTestTopic testTopic) throws Exception {
        try (org.apache.kafka.clients.admin.Admin admin = org.apache.kafka.clients.admin.Admin.create(
                java.util.Map.of("bootstrap.servers", testTopic.broker()))) {
            admin.deleteTopics(List.of(testTopic.topic() + "-snapshots")).all().get();
        }
    }

    /** Appends what a busy client would, without waiting for anything. */
    private static void pump(KafkaTestTopic testTopic, int records) {
        KafkaSharedClients shared = KafkaSharedClients.connect(
                KafkaAddress.of(BackendUri.parse(testTopic.address())), LEASE, TimeSource.system(), true);
        ExistingTopics found = shared.topics().open();
        TopicPartition partition = new TopicPartition(testTopic.topic(), 0);
        try (KafkaProducer<byte[], byte[]> producer = shared.clients().producer()) {
            for (long number = 1; number <= records; number++) {
                byte[] text = LogEntryCodec.encode(
                                new LogEntry("pump", number, List.of(command(number)), false, Optional.empty()))
                        .getBytes(StandardCharsets.UTF_8);
                Future<RecordMetadata> _ =
                        producer.send(KafkaRecordFormat.of(Kind.ENTRY, partition, found.id(), new byte[0], text));
            }
            producer.flush();
        }
        shared.close();
    }

    private static Command command(long number) {
        if (number == 1) {
            return new Command.OpenSession("pump", "pump", LEASE.toNanos() / 1_000);
        }
        RequestId request = new RequestId("pump", number, number - 1);
        ClaimId claim = new ClaimId("pump", number / 2);
        return number % 2 == 0
                ? new Command.Acquire(
                        request, new LockName("pumped"), Claim.of(claim, Demand.exclusive(), ClaimOrigin.NONE), false)
                : new Command.Release(request, claim, 0);
    }
}
