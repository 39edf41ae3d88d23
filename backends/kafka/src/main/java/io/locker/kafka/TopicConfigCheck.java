package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.kafka.KafkaAddress.TopicRequirements;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** The topic settings that locks need to be safe. */
final class TopicConfigCheck {
    private static final int LEAST_BYTES = 1_048_588;
    private static final int BYTES_TO_MAKE = KafkaClientFactory.MOST_BYTES;
    private static final int SEGMENT_BYTES = 64 * 1024 * 1024;

    private final KafkaAddress address;
    private final List<TopicRule> rules = new ArrayList<>();

    /** A rule for one setting: the required value in words, and the consequence of violating it. */
    private record TopicRule(String setting, String needed, Predicate<String> isMet, String otherwise) {}

    TopicConfigCheck(KafkaAddress address) {
        this.address = address;
        TopicRequirements shape = address.shape();
        rule("cleanup.policy", "delete", "Kafka would discard entries that are followed by others with the same key.");
        rule("retention.ms", "-1", "Kafka would discard entries that are not yet in a snapshot.");
        rule("retention.bytes", "-1", "Kafka would discard entries that are not yet in a snapshot.");
        rule(
                "unclean.leader.election.enable",
                "false",
                "A broker that lacks entries could become leader, and locks would be granted twice.");
        rule(
                "message.timestamp.type",
                "LogAppendTime",
                "Entries would have the clients' timestamps instead of the broker's.");
        rules.add(new TopicRule(
                "min.insync.replicas",
                Integer.toString(shape.copiesInStep()),
                value -> Long.parseLong(value) >= shape.copiesInStep(),
                "An acknowledged entry could be lost if a single broker fails."));
        rules.add(new TopicRule(
                "max.message.bytes",
                Integer.toString(LEAST_BYTES),
                value -> Long.parseLong(value) >= LEAST_BYTES,
                "The combined requests of many clients would not fit into one entry."));
        rules.add(new TopicRule(
                "compression.type",
                "producer",
                Set.of("producer", "uncompressed", "gzip")::contains,
                "Locker does not include the library for this codec."));
    }

    private void rule(String setting, String needed, String otherwise) {
        rules.add(new TopicRule(setting, needed, needed::equals, otherwise));
    }

    /** Returns the settings for a new topic. */
    Map<String, String> toMake() {
        Map<String, String> settings = new LinkedHashMap<>();
        rules.forEach(rule -> settings.put(rule.setting, rule.needed));
        settings.put("max.message.bytes", Integer.toString(BYTES_TO_MAKE));
        settings.put("segment.bytes", Integer.toString(SEGMENT_BYTES));
        return settings;
    }

    /** Refuses a topic in which locks would not be safe, with the setting's name and what to do. */
    void check(TopicDescription topic, Config config) {
        for (TopicRule rule : rules) {
            ConfigEntry entry = config.get(rule.setting);
            String value = entry == null ? null : entry.value();
            if (value != null && !rule.isMet.test(value)) {
                throw BackendUnavailableException.lasting(
                        "A setting of the Kafka topic makes locks unsafe. topic=" + topic.name() + " setting="
                                + rule.setting + " value=" + value + " needed=" + rule.needed + " why=\""
                                + rule.otherwise + "\" change=\"kafka-configs.sh --bootstrap-server "
                                + address.servers() + " --alter --entity-type topics --entity-name " + topic.name()
                                + " --add-config " + rule.setting + '=' + rule.needed + '"',
                        null);
            }
        }
        for (TopicPartitionInfo partition : topic.partitions()) {
            int copies = partition.replicas().size();
            if (copies < address.shape().copies()) {
                throw BackendUnavailableException.lasting(
                        "The Kafka topic has too few replicas. topic=" + topic.name() + " partition="
                                + partition.partition() + " setting=replication.factor value=" + copies + " needed="
                                + address.shape().copies() + " change=\"raise it with"
                                + " kafka-reassign-partitions.sh, or put replication=" + copies
                                + " into the address, if it is acceptable to lose the locks with "
                                + (copies == 1 ? "one broker" : copies + " brokers") + '"',
                        null);
            }
        }
    }

    /** Returns whether compaction or retention would delete entries. */
    boolean discardsEntries(Config config) {
        return rules.stream()
                .filter(rule -> rule.setting.equals("cleanup.policy") || rule.setting.startsWith("retention."))
                .anyMatch(rule -> {
                    ConfigEntry entry = config.get(rule.setting);
                    return entry != null && entry.value() != null && !rule.isMet.test(entry.value());
                });
    }
}
