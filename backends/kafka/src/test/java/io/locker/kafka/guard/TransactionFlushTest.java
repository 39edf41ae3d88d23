package io.locker.kafka.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transaction commits all of its records, and none of another. */
@Tag("ci")
final class TransactionFlushTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withLease(Duration.ofMinutes(5)));
    private final VirtualTime time = new VirtualTime();
    private final List<HastyProducer> made = new ArrayList<>();
    private final List<String> commits = new ArrayList<>();
    private final TransactionalGuard<String, String> guard;
    private boolean brokersAreDown;

    TransactionFlushTest() throws InterruptedException {
        DistributedLock lock = locker.lock("orders");
        guard = new TransactionalGuard<>(lock, lock.acquire(), this::producer, TIMEOUT, time);
    }

    /** Commits whatever has been sent so far, and flushes until it is closed if the brokers are down. */
    private final class HastyProducer extends MockProducer<String, String> {
        HastyProducer() {
            super(false, null, new StringSerializer(), new StringSerializer());
        }

        @Override
        public void flush() {
            if (brokersAreDown) {
                time.advance(TIMEOUT);
                Await.until("the producer is closed", this::closed);
            } else {
                super.flush();
            }
        }

        @Override
        public void commitTransaction() {
            commits.add(flushed() ? "whole" : "half");
            super.commitTransaction();
        }
    }

    private HastyProducer producer() {
        HastyProducer producer = new HastyProducer();
        made.add(producer);
        return producer;
    }

    @AfterEach
    void close() {
        guard.close();
        locker.close();
    }

    private static void send(Producer<String, String> producer) {
        Future<?> _ = producer.send(new ProducerRecord<>("orders", "shipped"));
    }

    @Test
    void theCommitDoesNotOvertakeTheLastRecord() throws Exception {
        guard.write(TransactionFlushTest::send);

        assertThat(commits).containsExactly("whole");
    }

    @Test
    void aRefusedRecordIsReportedToItsCallbackAndNotCommitted() {
        RuntimeException refusal = new RecordTooLargeException("too large");
        List<Exception> told = new ArrayList<>();

        assertThatThrownBy(() -> guard.write(producer -> {
                    Future<?> _ = producer.send(new ProducerRecord<>("orders", "x"), (sent, e) -> told.add(e));
                    made.get(0).errorNext(refusal);
                }))
                .isSameAs(refusal);

        assertThat(told).containsExactly(refusal);
        assertThat(commits).isEmpty();
    }

    @Test
    void aProducerThatAbortedIsNotUsedAgain() throws Exception {
        assertThatThrownBy(() -> guard.write(producer -> {
                    send(producer);
                    throw new IllegalStateException("no");
                }))
                .hasMessage("no");

        guard.write(TransactionFlushTest::send);

        assertThat(made).hasSize(2);
    }

    @Test
    void aFlushThatHangsEndsAndTheNextWriteSucceeds() throws Exception {
        brokersAreDown = true;
        assertThatThrownBy(() -> guard.write(TransactionFlushTest::send))
                .isInstanceOf(TransactionTimeoutException.class);
        assertThat(commits).isEmpty();

        brokersAreDown = false;
        guard.write(TransactionFlushTest::send);

        assertThat(commits).containsExactly("whole");
    }
}
