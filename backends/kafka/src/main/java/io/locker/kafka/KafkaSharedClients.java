package io.locker.kafka;

import io.locker.spi.TimeSource;
import java.time.Duration;

/** The clients that the logs of one topic share. */
record KafkaSharedClients(KafkaAddress address, KafkaClientFactory clients, KafkaAppender appender, KafkaTopics topics)
        implements AutoCloseable {

    /** Creates the clients, without blocking on I/O. */
    static KafkaSharedClients connect(KafkaAddress address, Duration timeout, TimeSource time, boolean mayCreate) {
        KafkaClientFactory clients = new KafkaClientFactory(address, timeout, time);
        return new KafkaSharedClients(
                address, clients, new KafkaAppender(clients), new KafkaTopics(address, clients, mayCreate));
    }

    @Override
    public void close() {
        appender.close();
        clients.close();
    }
}
