package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads a part of a partition on the caller's thread. For one thread, and to be closed. */
final class KafkaRangeReader implements AutoCloseable {
    private final KafkaClientFactory clients;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final TopicPartition topicPartition;
    private long deadline;

    /** Makes a reader of what is there. */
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

    /** Makes a reader that is going to be handed over, to read what comes. */
    static KafkaRangeReader ofWhatComes(KafkaClientFactory clients, TopicPartition topicPartition) {
        return new KafkaRangeReader(clients, topicPartition, true);
    }

    /** Asks Kafka something, whose failures become ours. */
    private interface Question<T> {
        T ask();
    }

    private <T> T ask(Question<T> question) {
        try {
            return clients.accepted(question.ask());
        } catch (KafkaException e) {
            throw clients.errors().unavailable(e);
        }
    }

    /** Gives what follows a whole request timeout. */
    void renewDeadline() {
        deadline = clients.nanos() + clients.timeout().toNanos();
    }

    long begin() {
        return begin(topicPartition);
    }

    /** The first offset that another partition has. */
    long begin(TopicPartition other) {
        return ask(() -> consumer.beginningOffsets(List.of(other)).getOrDefault(other, 0L));
    }

    long end() {
        return ask(() -> consumer.endOffsets(List.of(topicPartition)).getOrDefault(topicPartition, 0L));
    }

    /** The first offset whose record was taken at a time or later; the end if there is none. */
    long firstSince(long millis) {
        Map<TopicPartition, OffsetAndTimestamp> found =
                ask(() -> consumer.offsetsForTimes(Map.of(topicPartition, millis)));
        OffsetAndTimestamp first = found.get(topicPartition);
        return first == null ? end() : first.offset();
    }

    /**
     * Gives the records of a range of offsets to somebody, until he has had enough.
     *
     * @param from the first offset
     * @param to the offset before which it ends
     * @param goOn takes a record, and says whether to go on
     */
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

    /** Hands the consumer over to somebody who closes it. */
    KafkaConsumer<byte[], byte[]> handOver() {
        return consumer;
    }

    @Override
    public void close() {
        KafkaClientFactory.closeNow(consumer);
    }
}
