package io.locker.kafka.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.LockLostException;
import io.locker.guards.ClaimLostException;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions that take longer than Kafka allows. */
@Tag("ci")
final class TransactionTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withLease(Duration.ofMinutes(5)));
    private final DistributedLock lock = locker.lock("orders");
    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger tries = new AtomicInteger();

    @AfterEach
    void close() {
        locker.close();
    }

    /** Fences the producer after the given time. It notices at its next send, or else at the commit. */
    private void writeAndBeFenced(Duration after, boolean sendsMore, Runnable meanwhile) throws Exception {
        Deque<MockProducer<String, String>> made = new ArrayDeque<>();
        TransactionalGuard.Producers<String, String> producers = () -> {
            made.add(new MockProducer<>());
            return made.getLast();
        };
        try (TransactionalGuard<String, String> guard =
                new TransactionalGuard<>(lock, lock.acquire(), producers, TIMEOUT, time)) {
            guard.write(producer -> {
                tries.incrementAndGet();
                time.advance(after);
                meanwhile.run();
                made.getLast().fenceProducer();
                if (sendsMore) {
                    producer.send(new ProducerRecord<>("orders", "more")).get();
                }
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimedOutTransactionIsReportedAndNotRetried(boolean sendsMore) {
        assertThatThrownBy(() -> writeAndBeFenced(TIMEOUT, sendsMore, () -> {}))
                .isInstanceOf(TransactionTimeoutException.class);
        assertThat(tries).hasValue(1);
    }

    @Test
    void aTransactionFencedBeforeItsTimeoutIsRetried() {
        assertThatThrownBy(() -> writeAndBeFenced(TIMEOUT.minusMillis(1), true, () -> {}))
                .isInstanceOf(ClaimLostException.class);
        assertThat(tries).hasValue(5);
    }

    @Test
    void aTransactionFencedAtItsCommitIsNotRetried() {
        assertThatThrownBy(() -> writeAndBeFenced(TIMEOUT.minusMillis(1), false, () -> {}))
                .isExactlyInstanceOf(KafkaException.class)
                .hasMessageContaining("may have been committed");
        assertThat(tries).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostLockIsReportedInPreferenceToTheTimeout(boolean sendsMore) {
        assertThatThrownBy(() -> writeAndBeFenced(TIMEOUT, sendsMore, () -> lock.breakHolds("test")))
                .isInstanceOf(LockLostException.class);
    }

    /** A broker checks for timed-out transactions every ten seconds. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAbortByABrokerIsRecognized(boolean sendsMore) throws Exception {
        String broker =
                "127.0.0.1:" + TestServers.shared(KafkaLaunchConfig.PLAIN).port();
        String topic = "slow-" + UUID.randomUUID();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker, "transactional.id", topic, "transaction.timeout.ms", (int)
                        TIMEOUT.toMillis());
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "value");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker));
                TransactionalGuard<String, String> guard = new TransactionalGuard<>(
                        lock,
                        lock.acquire(),
                        () -> new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()),
                        TIMEOUT)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();

            assertThatThrownBy(() -> guard.write(producer -> {
                        tries.incrementAndGet();
                        producer.send(record).get();
                        Await.until(Duration.ofMinutes(1), "the broker has aborted", () -> isAborted(admin, topic));
                        if (sendsMore) {
                            producer.send(record).get();
                        }
                    }))
                    .isInstanceOf(TransactionTimeoutException.class);

            assertThat(tries).hasValue(1);
            guard.write(producer -> producer.send(record).get());
        }
    }

    private static boolean isAborted(Admin admin, String id) {
        return admin.describeTransactions(List.of(id))
                        .description(id)
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .state()
                == TransactionState.COMPLETE_ABORT;
    }
}
