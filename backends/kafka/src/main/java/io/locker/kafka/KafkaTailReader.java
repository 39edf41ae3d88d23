package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a partition as it grows, and replaces a consumer that has fallen silent. A new consumer first reads the last
 * record again, to verify that the log is still the same.
 *
 * <p>One thread polls and closes. Any thread may call the other methods.
 */
final class KafkaTailReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final KafkaClientFactory clients;
    private final TopicPartition partition;
    private final long start;
    private volatile KafkaConsumer<byte[], byte[]> consumer;
    private volatile long progressAt;
    private volatile boolean starting;
    private boolean stale;
    private @Nullable ConsumerRecord<byte[], byte[]> last;
    private @Nullable ConsumerRecord<byte[], byte[]> expected;

    /** Takes over a consumer that is assigned to the partition. */
    KafkaTailReader(
            KafkaClientFactory clients, TopicPartition partition, KafkaConsumer<byte[], byte[]> consumer, long start) {
        this.clients = clients;
        this.partition = partition;
        this.consumer = consumer;
        this.start = start;
        progressAt = clients.nanos();
        consumer.seek(partition, start);
    }

    /** Returns the next records; none if it was woken up or nothing arrived in time. */
    List<ConsumerRecord<byte[], byte[]>> poll() {
        try {
            if (stale) {
                replaceConsumer();
            }
            List<ConsumerRecord<byte[], byte[]>> records = consumer.poll(POLL).records(partition);
            return records.isEmpty() ? records : withoutRepeated(records);
        } catch (WakeupException | TimeoutException e) {
            stale = true;
            return List.of();
        }
    }

    private void replaceConsumer() {
        KafkaConsumer<byte[], byte[]> old = consumer;
        progressAt = clients.nanos();
        starting = true;
        consumer = clients.consumer(true);
        DaemonThreads.start("locker-kafka-close", () -> KafkaClientFactory.closeNow(old));
        consumer.assign(List.of(partition));
        consumer.seek(partition, last == null ? start : last.offset());
        if (consumer.partitionsFor(partition.topic()).size() <= partition.partition()) {
            throw new BackendUnavailableException("The Kafka topic does not exist. place=" + partition, null);
        }
        progressAt = clients.nanos();
        expected = last;
        stale = false;
    }

    private List<ConsumerRecord<byte[], byte[]>> withoutRepeated(List<ConsumerRecord<byte[], byte[]>> records) {
        ConsumerRecord<byte[], byte[]> repeated = expected;
        if (repeated != null
                && !KafkaRecordFormat.entry(repeated).equals(KafkaRecordFormat.entry(records.getFirst()))) {
            throw new BackendUnavailableException(
                    "Kafka has lost records that it had delivered. place=" + partition, null);
        }
        progressAt = clients.nanos();
        starting = false;
        expected = null;
        last = records.getLast();
        return repeated == null ? records : records.subList(1, records.size());
    }

    /** Requests a new consumer if the current one has made no progress for the given nanoseconds. */
    void renewIfSilent(long silence) {
        if (clients.nanos() - progressAt >= Math.max(silence, starting ? KafkaClientFactory.STARTUP_TIME : 0)) {
            wakeUp();
        }
    }

    /** Ends the current or the next poll. A poll after that uses a new consumer. */
    void wakeUp() {
        consumer.wakeup();
    }

    @Override
    public void close() {
        KafkaClientFactory.closeNow(consumer);
    }
}
