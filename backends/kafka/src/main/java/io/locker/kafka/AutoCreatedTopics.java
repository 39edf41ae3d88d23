package io.locker.kafka;

import io.locker.kafka.KafkaRecordFormat.Kind;
import io.locker.kafka.KafkaRecordFormat.Origin;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;

/**
 * Removes a topic that a broker created for one of Locker's producers.
 *
 * <p>By default, a broker creates any topic that a producer asks for, and a producer cannot opt out. So after a loss of
 * the topic, a running client causes one with unsafe settings, which every client would refuse from then on.
 */
final class AutoCreatedTopics {
    private final KafkaClientFactory clients;

    AutoCreatedTopics(KafkaClientFactory clients) {
        this.clients = clients;
    }

    private enum Content {
        STRAY_ENTRY,
        OTHER_DATA
    }

    /**
     * Deletes the topic if it has no settings of its own, and no records except entries for its predecessor.
     *
     * @param knewPredecessor whether this client used a former topic of that name; if not, an empty topic stays
     * @return false if the topic is certainly not a broker's creation
     */
    boolean deleteIfAutoCreated(TopicDescription topic, Config config, boolean knewPredecessor) {
        if (config.entries().stream().anyMatch(entry -> entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG)) {
            return false;
        }
        Set<Content> found = EnumSet.noneOf(Content.class);
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            scan(topic, partition, found);
            if (found.contains(Content.OTHER_DATA)) {
                return false;
            }
        }
        if (knewPredecessor || !found.isEmpty()) {
            // Delete by id, because another client may already have replaced the topic.
            clients.answer(clients.admin()
                    .deleteTopics(TopicCollection.ofTopicIds(List.of(topic.topicId())))
                    .all());
        }
        return true;
    }

    private void scan(TopicDescription topic, int partition, Set<Content> found) {
        try (KafkaRangeReader reader = new KafkaRangeReader(clients, new TopicPartition(topic.name(), partition))) {
            reader.read(reader.begin(), reader.end(), record -> {
                boolean stray = KafkaRecordFormat.is(Kind.ENTRY, record)
                        && KafkaRecordFormat.origin(record, topic.topicId()) == Origin.FOREIGN;
                found.add(stray ? Content.STRAY_ENTRY : Content.OTHER_DATA);
                return stray;
            });
        }
    }
}
