package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.kafka.KafkaTopics.ExistingTopics;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The logs of a topic, with the connections that they share.
 *
 * <p>The CRC-32 of a lock's name selects its partition, and that choice never changes.
 */
final class KafkaBackend implements PartitionedLog {
    /** The capabilities of a log. */
    static final Capabilities CAPABILITIES = Capabilities.ofMachine(Set.of(Capability.STORE_TIME, Capability.DURABLE));

    private final KafkaSharedClients shared;
    private final List<KafkaLog> logs;
    private final AtomicInteger open;

    private KafkaBackend(KafkaSharedClients shared, ExistingTopics found) {
        this.shared = shared;
        open = new AtomicInteger(found.partitions());
        logs = IntStream.range(0, found.partitions())
                .mapToObj(partition -> new KafkaLog(shared, found, partition, this::closedOne))
                .toList();
    }

    static KafkaBackend open(KafkaAddress address, Duration timeout, TimeSource time) {
        return open(address, timeout, time, true);
    }

    static KafkaBackend open(KafkaAddress address, Duration timeout, TimeSource time, boolean mayCreate) {
        KafkaSharedClients shared = KafkaSharedClients.connect(address, timeout, time, mayCreate);
        try {
            shared.appender().begin();
            ExistingTopics found = shared.topics().open();
            if (address.shape().partitions() != 0 && address.shape().partitions() != found.partitions()) {
                throw BackendUnavailableException.lasting(
                        "The Kafka topic has a different number of partitions than the address specifies. topic="
                                + address.topic()
                                + " partitions=" + found.partitions() + " needed="
                                + address.shape().partitions(),
                        null);
            }
            KafkaBackend backend = new KafkaBackend(shared, found);
            backend.logs.getFirst().checkPartitions();
            shared.appender().warmUp(address.topic());
            return backend;
        } catch (RuntimeException | Error e) {
            shared.close();
            throw e;
        }
    }

    private void closedOne() {
        if (open.decrementAndGet() == 0) {
            shared.close();
        }
    }

    /** Returns the logs, for callers that read more than their entries. */
    List<KafkaLog> logs() {
        return logs;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public List<LogBackend> partitions() {
        return List.copyOf(logs);
    }

    /** The logs' own connections end with their subscriptions. */
    @Override
    public void suspend() {
        shared.appender().reset();
        shared.clients().discardAdmin();
    }
}
