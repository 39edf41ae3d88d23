package io.locker.kafka;

import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.util.Set;

/**
 * The provider of backends that keep locks in Kafka: each log is a partition of a topic.
 *
 * <p>{@code kafka://one:9092,two:9092/locker} names the bootstrap brokers and the topic. If the topic is missing,
 * Locker creates it, together with {@code locker-snapshots}. Locker refuses topic settings that would make locks
 * unsafe.
 *
 * <p>Parameters: {@code partitions}, the number of logs of a new topic (8); {@code replication}, the required number of
 * replicas (3); {@code keep}, how long entries are retained after a snapshot covers them ({@code 1h}); {@code config},
 * a file with Kafka client settings. Settings that begin with {@code security.}, {@code ssl.}, {@code sasl.},
 * {@code client.} or {@code socket.} may also be parameters of the address.
 *
 * <p>{@code user:password@} or {@code user@} with {@code passwordFile} is a SASL login, and needs
 * {@code sasl.mechanism}. {@code ca}, {@code cert} and {@code key} name PEM files for TLS.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class KafkaBackendProvider implements BackendProvider {

    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public KafkaBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("kafka");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        KafkaExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        return open(request, true);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return open(request, false);
    }

    private static Backend open(OpenRequest request, boolean mayCreate) {
        return KafkaBackend.open(
                KafkaAddress.of(request.uri(), PasswordSource.of(request)),
                request.requestTimeout(),
                request.time(),
                mayCreate);
    }
}
