package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.setup.NotSetUp;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The two topics of an address. Creates them if they are missing, and checks that their settings are safe for locks.
 */
final class KafkaTopics {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int MAX_ATTEMPTS = 7;
    private static final Backoff BACKOFF = Backoff.ofMillis(50, 800);

    private final KafkaAddress address;
    private final KafkaClientFactory clients;
    private final TopicConfigCheck rules;
    private final boolean mayCreate;

    /**
     * The current state of the topics.
     *
     * @param id the id of the log topic, which changes if it is deleted and re-created
     * @param partitions the number of logs
     */
    record ExistingTopics(Uuid id, int partitions) {}

    KafkaTopics(KafkaAddress address, KafkaClientFactory clients, boolean mayCreate) {
        this.mayCreate = mayCreate;
        this.address = address;
        this.clients = clients;
        rules = new TopicConfigCheck(address);
    }

    /** Returns the topics, creating them if they are missing; refuses unsafe ones. */
    ExistingTopics open() {
        return open(address.shape().partitionsToMake(), false);
    }

    /** Tries again while brokers and clients race to recreate a lost topic. See {@link AutoCreatedTopics}. */
    private ExistingTopics open(int partitionsToMake, boolean knewPredecessor) {
        for (int attempt = 1; ; attempt++) {
            try {
                return openOnce(partitionsToMake);
            } catch (BackendUnavailableException e) {
                boolean vanished = e.getCause() instanceof UnknownTopicOrPartitionException;
                // A client that only inspects removes no topic, unless its own producer may have caused it.
                boolean unsafe = !e.mayPass() && e.getCause() == null && (mayCreate || knewPredecessor);
                if (attempt == MAX_ATTEMPTS || !(vanished || (unsafe && removeAutoCreated(knewPredecessor)))) {
                    throw e;
                }
                LockSupport.parkNanos(BACKOFF.delay(attempt));
            }
        }
    }

    /** Deletes topics that the broker created with unsafe settings; returns false if one cannot be deleted. */
    private boolean removeAutoCreated(boolean knewPredecessor) {
        Map<String, TopicDescription> there = describe(List.of(address.topic(), address.snapshots()));
        AutoCreatedTopics autoCreated = new AutoCreatedTopics(clients);
        try {
            for (Map.Entry<ConfigResource, Config> config :
                    configs(there.values()).entrySet()) {
                TopicDescription topic = led(there, config.getKey().name());
                if (!isSafe(topic, config.getValue())
                        && !autoCreated.deleteIfAutoCreated(topic, config.getValue(), knewPredecessor)) {
                    return isAnotherNow(topic);
                }
            }
            return true;
        } catch (BackendUnavailableException e) {
            return e.mayPass(); // another client may have deleted the topic first
        }
    }

    private boolean isAnotherNow(TopicDescription topic) {
        return topic.name().equals(address.topic()) && isAnother(topic.topicId());
    }

    private ExistingTopics openOnce(int partitionsToMake) {
        List<String> names = List.of(address.topic(), address.snapshots());
        Map<String, TopicDescription> there = describe(names);
        if (there.size() < names.size()) {
            // The topic of the snapshots must not get its number of partitions from an unsafe one.
            check(List.copyOf(there.values()));
            if (!mayCreate) {
                throw NotSetUp.error("servers=" + address.servers() + " topic=" + address.topic());
            }
            make(names, there, partitionsToMake, new CreateTopicsOptions());
            there = await(names);
        }
        TopicDescription log = led(there, address.topic());
        TopicDescription snapshots = led(there, address.snapshots());
        int partitions = log.partitions().size();
        if (snapshots.partitions().size() < partitions) {
            throw BackendUnavailableException.lasting(
                    "The snapshot topic has fewer partitions than the lock topic. topic=" + snapshots.name()
                            + " partitions=" + snapshots.partitions().size() + " needed=" + partitions
                            + " change=\"if the lock topic has gained partitions, stop all clients, delete both topics,"
                            + " and restart the clients; otherwise add partitions to the snapshot topic\"",
                    null);
        }
        check(List.of(log, snapshots));
        clients.rememberBrokers(log.partitions().stream().flatMap(partition -> partition.replicas().stream()));
        return new ExistingTopics(log.topicId(), partitions);
    }

    private TopicDescription led(Map<String, TopicDescription> there, String topic) {
        TopicDescription found = there.get(topic);
        if (found == null) {
            throw new BackendUnavailableException(
                    "Kafka did not create the topic in time. topic=" + topic + " servers=" + address.servers(), null);
        }
        return found;
    }

    /**
     * Returns the topics for a running client, and recreates missing ones with their former number of partitions.
     *
     * @param onLoss runs first if a topic is missing or was replaced
     */
    ExistingTopics reopen(ExistingTopics known, Runnable onLoss) {
        Map<String, TopicDescription> there = describe(List.of(address.topic(), address.snapshots()));
        TopicDescription log = there.get(address.topic());
        if (log != null && log.topicId().equals(known.id) && there.containsKey(address.snapshots())) {
            return known;
        }
        onLoss.run();
        return open(known.partitions, true);
    }

    private boolean isSafe(TopicDescription topic, Config config) {
        try {
            rules.check(topic, config);
            return true;
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    /** Returns whether the topic has been replaced by one with another id. */
    boolean isAnother(Uuid id) {
        TopicDescription log = describe(List.of(address.topic())).get(address.topic());
        return log == null || !log.topicId().equals(id);
    }

    /** Describes those of the given topics that exist. */
    Map<String, TopicDescription> describe(List<String> topics) {
        Map<String, TopicDescription> found = new HashMap<>();
        clients.admin().describeTopics(topics).topicNameValues().forEach((topic, described) -> {
            try {
                found.put(topic, clients.answer(described));
            } catch (BackendUnavailableException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw e;
                }
            }
        });
        return found;
    }

    /** Waits for new topics, because not all brokers learn of them at once. */
    private Map<String, TopicDescription> await(List<String> topics) {
        long started = clients.nanos();
        while (true) {
            Map<String, TopicDescription> found = describe(topics);
            boolean led = found.size() == topics.size()
                    && found.values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(partition -> partition.leader() != null);
            if (led || clients.nanos() - started > clients.timeout().toNanos()) {
                return found;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Throws what the creation of the missing topics would throw, and creates none. */
    void rehearseCreation() {
        List<String> names = List.of(address.topic(), address.snapshots());
        make(names, describe(names), address.shape().partitionsToMake(), new CreateTopicsOptions().validateOnly(true));
    }

    private void make(
            List<String> topics,
            Map<String, TopicDescription> there,
            int partitionsToMake,
            CreateTopicsOptions options) {
        TopicDescription log = there.get(address.topic());
        int partitions = log == null ? partitionsToMake : log.partitions().size();
        Optional<Short> copies = Optional.of((short) address.shape().copies());
        List<NewTopic> missing = topics.stream()
                .filter(topic -> !there.containsKey(topic))
                .map(topic -> new NewTopic(topic, Optional.of(partitions), copies).configs(rules.toMake()))
                .toList();
        clients.admin().createTopics(missing, options).values().forEach((topic, made) -> {
            try {
                clients.answer(made);
            } catch (BackendUnavailableException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw e.getCause() instanceof InvalidReplicationFactorException ? tooFewBrokers(e) : e;
                }
            }
        });
    }

    private BackendUnavailableException tooFewBrokers(BackendUnavailableException e) {
        return BackendUnavailableException.lasting(
                "Kafka has fewer brokers than the required replication factor. topic=" + address.topic()
                        + " setting=replication.factor needed="
                        + address.shape().copies()
                        + " change=\"start more brokers, or set a lower replication= in the address, if fewer"
                        + " copies of the locks are acceptable\"",
                e.getCause());
    }

    Map<ConfigResource, Config> configs(Collection<TopicDescription> topics) {
        Set<ConfigResource> resources = new HashSet<>();
        topics.forEach(topic -> resources.add(resource(topic.name())));
        return clients.answer(clients.admin().describeConfigs(resources).all());
    }

    private void check(List<TopicDescription> topics) {
        Map<ConfigResource, Config> configs = configs(topics);
        for (TopicDescription topic : topics) {
            rules.check(topic, configs.getOrDefault(resource(topic.name()), new Config(List.of())));
        }
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
