package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads a range of a partition on the caller's thread. Not thread-safe, and must be closed. */
final class KafkaRangeReader implements AutoCloseable {
    private final KafkaClientFactory clients;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final TopicPartition topicPartition;
    private long deadline;

    /** Creates a reader for existing records. */
    KafkaRangeReader(KafkaClientFactory clients, TopicPartition topicPartition) {
        this(clients, topicPartition, false);
    }

    private KafkaRangeReader(KafkaClientFactory clients, TopicPartition topicPartition, boolean waits) {
        this.clients = clients;
        this.topicPartition = topicPartition;
        deadline = clients.nanos() + clients.timeout().toNanos();
        consumer = clients.consumer(waits);
        consumer.assign(List.of(topicPartition));
    }

    /** Creates a reader whose consumer will be handed over to follow new records. */
    static KafkaRangeReader ofWhatComes(KafkaClientFactory clients, TopicPartition topicPartition) {
        return new KafkaRangeReader(clients, topicPartition, true);
    }

    /** Makes a call to Kafka, and translates its failures to Locker's exceptions. */
    private <T> T ask(Supplier<T> call) {
        try {
            return clients.accepted(call.get());
        } catch (KafkaException e) {
            throw clients.errors().unavailable(e);
        }
    }

    /** Restarts the request timeout for the following calls. */
    void renewDeadline() {
        deadline = clients.nanos() + clients.timeout().toNanos();
    }

    long begin() {
        return begin(topicPartition);
    }

    /** Returns the first offset of another partition. */
    long begin(TopicPartition other) {
        return ask(() -> consumer.beginningOffsets(List.of(other)).getOrDefault(other, 0L));
    }

    long end() {
        return ask(() -> consumer.endOffsets(List.of(topicPartition)).getOrDefault(topicPartition, 0L));
    }

    /** Returns the first offset whose timestamp is at or after the given time; the end offset if there is none. */
    long firstSince(long millis) {
        Map<TopicPartition, OffsetAndTimestamp> found =
                ask(() -> consumer.offsetsForTimes(Map.of(topicPartition, millis)));
        OffsetAndTimestamp first = found.get(topicPartition);
        return first == null ? end() : first.offset();
    }

    /** Passes the records from offset {@code from} to before {@code to} to a callback, until it returns false. */
    void read(long from, long to, Predicate<ConsumerRecord<byte[], byte[]>> goOn) {
        ask(() -> {
            consumer.seek(topicPartition, from);
            while (consumer.position(topicPartition) < to) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(left())) {
                    if (record.offset() >= to || !goOn.test(record)) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    /** The record at an offset before the end; empty if it was deleted. */
    Optional<ConsumerRecord<byte[], byte[]>> at(long offset) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        try {
            read(offset, offset + 1, found::add);
        } catch (BackendUnavailableException e) {
            if (!(e.getCause() instanceof OffsetOutOfRangeException)) {
                throw e;
            }
        }
        return found.stream().findFirst();
    }

    private Duration left() {
        long left = deadline - clients.nanos();
        if (left <= 0) {
            throw new BackendUnavailableException(
                    "Kafka did not deliver the stored records in time. place=" + topicPartition + " timeout="
                            + clients.timeout().toMillis() + "ms",
                    null);
        }
        return Duration.ofNanos(left);
    }

    /** Transfers the consumer to the caller, which must close it. */
    KafkaConsumer<byte[], byte[]> handOver() {
        return consumer;
    }

    @Override
    public void close() {
        KafkaClientFactory.closeNow(consumer);
    }
}
