package io.locker.kafka;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * How far the first contact with a cluster has come. Kafka's clients ask a host of the address only for the list of
 * brokers, and then connect to the addresses that those brokers advertise. They report a failure of either step as the
 * same timeout. This class tells the two apart, without a request of its own.
 */
final class FirstContact {
    private volatile boolean brokersListed;
    private volatile boolean complete;

    /** Kafka notifies a producer's serializer of each list of brokers. An admin client has no such listener. */
    private final class ListeningSerializer extends ByteArraySerializer implements ClusterResourceListener {
        @Override
        public void onUpdate(ClusterResource cluster) {
            brokersListed = true;
        }
    }

    /** Returns a serializer through which a producer reports that it has received the list of brokers. */
    ByteArraySerializer serializer() {
        return new ListeningSerializer();
    }

    /** Records that a request has succeeded. Later timeouts are outages, and no mistake in the set-up. */
    void complete() {
        complete = true;
    }

    /** Returns whether the brokers are listed, but none has sent the client anything from its advertised address. */
    boolean stoppedAtAdvertisedAddresses(Admin admin) {
        return brokersListed
                && !complete
                && admin.metrics().entrySet().stream()
                        .noneMatch(metric -> countsResponsesOfABroker(metric.getKey())
                                && metric.getValue().metricValue() instanceof Number count
                                && count.longValue() > 0);
    }

    /** The hosts of the address have negative ids, as in {@code node--1}. */
    private static boolean countsResponsesOfABroker(MetricName metric) {
        return metric.name().equals("response-total")
                && metric.tags().getOrDefault("node-id", "").matches("node-[0-9]+");
    }
}
