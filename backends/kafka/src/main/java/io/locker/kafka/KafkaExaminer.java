package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Examines the two topics of an address for {@code locker doctor}. It creates no topic, and appends nothing.
 *
 * <p>It does not check the version, the clock or the controllers. It checks the disks only if the user has
 * {@code Describe} on the cluster.
 */
final class KafkaExaminer {
    private static final int PORT = 9092;

    private KafkaExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.SPACE, Question.DELETION);
        KafkaAddress address = KafkaAddress.of(request.uri(), PasswordSource.of(request));
        try (KafkaSharedClients shared =
                KafkaSharedClients.connect(address, request.requestTimeout(), request.time(), false)) {
            KafkaClientFactory clients = shared.clients();
            CertificateExaminer.examine(
                    request, address.access().usesTls(), named(address).toList(), checkup);
            shared.appender().begin(); // only a producer tells FirstContact that the brokers are listed
            KafkaTopics topics = shared.topics();
            List<String> names = List.of(address.topic(), address.snapshots());
            Collection<TopicDescription> found = topics.describe(names).values();
            checkup.sound(Check.CONNECTION, "A broker accepts the login.");
            examineBrokers(address, clients, found, checkup);
            if (found.size() < names.size()) {
                checkup.reportNotSetUp();
                topics.rehearseCreation();
            }
            if (found.isEmpty()) {
                List.of(Check.DURABILITY, Check.REPLICATION)
                        .forEach(check -> checkup.notChecked(check, "Locker's topics do not exist."));
                return;
            }
            Map<ConfigResource, Config> configs = topics.configs(found);
            for (TopicDescription topic : found) {
                Config config = configs.getOrDefault(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), new Config(List.of()));
                examineSettings(new TopicConfigCheck(address), topic, config, checkup);
                examineReplicas(topic, config, checkup);
            }
            checkup.leaveOpen(
                    Question.RESTART, "Kafka does not sync writes to disk, so durability depends on the replicas.");
            checkup.leaveOpen(
                    Question.MEMBER_LOSS,
                    "The replicas are in sync, but the controllers are not checked; run kafka-metadata-quorum.sh."
                            + (named(address).distinct().count() == 1
                                    ? " A new client also needs the address's only host."
                                    : ""));
        }
    }

    private static Stream<HostPort> named(KafkaAddress address) {
        return Stream.of(address.servers().split(",", -1)).flatMap(broker -> HostPort.parse(broker, PORT).stream());
    }

    /** Kafka counts a dead broker as in sync until its session expires, so this tries the brokers' ports. */
    private static void examineBrokers(
            KafkaAddress address, KafkaClientFactory clients, Collection<TopicDescription> topics, Checkup checkup) {
        List<Node> replicas = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .distinct()
                .toList();
        Stream<HostPort> advertised =
                replicas.stream().filter(node -> !node.isEmpty()).map(node -> new HostPort(node.host(), node.port()));
        List<String> down =
                SilentHosts.among(Stream.concat(named(address), advertised).toList(), clients.timeout());
        checkup.membersDown(down);
        if (!down.isEmpty() || replicas.stream().anyMatch(Node::isEmpty)) {
            checkup.leaveOpen(Question.SPACE, "The disks are checked only while all brokers run.");
        } else if (!replicas.isEmpty()) {
            examineDisks(clients, replicas, checkup);
        }
    }

    private static void examineDisks(KafkaClientFactory clients, List<Node> brokers, Checkup checkup) {
        checkup.notExamined(
                Question.SPACE,
                "The controllers' disks, the clients' quotas, and the brokers' limits on connections and on the size of"
                        + " requests were not examined.");
        try {
            clients.answer(clients.admin()
                            .describeLogDirs(brokers.stream().map(Node::id).toList())
                            .allDescriptions())
                    .forEach((broker, disks) -> disks.forEach((path, disk) -> checkup.disk(
                            "broker=" + broker + " directory=" + path,
                            disk.usableBytes().orElse(0),
                            disk.totalBytes().orElse(0))));
        } catch (LockException e) {
            checkup.leaveOpen(
                    Question.SPACE, "The brokers did not report their disks, which requires Describe on the cluster.");
        }
    }

    private static void examineSettings(
            TopicConfigCheck rules, TopicDescription topic, Config config, Checkup checkup) {

        try {
            rules.check(topic, config);
            reportRetention(topic, config, checkup.about(Question.DELETION));
        } catch (BackendUnavailableException unsafe) {
            checkup.about(rules.discardsEntries(config) ? Question.DELETION : Question.LOCK_NOW)
                    .finding(
                            Check.DURABILITY,
                            String.valueOf(unsafe.getMessage()),
                            Guarantee.LINEARIZABLE,
                            "Apply the change shown in the finding. Until then, clients will refuse to open the"
                                    + " topic.");
        }
    }

    private static void reportRetention(TopicDescription topic, Config config, Checkup checkup) {
        StringBuilder fields = new StringBuilder(" topic=" + topic.name());
        for (String setting : List.of("cleanup.policy", "retention.ms", "retention.bytes")) {
            ConfigEntry entry = config.get(setting);
            if (entry == null || entry.value() == null) {
                checkup.notChecked(Check.DURABILITY, "The broker hides the topic's retention. topic=" + topic.name());
                return;
            }
            fields.append(' ').append(setting).append('=').append(entry.value());
        }
        checkup.sound(Check.DURABILITY, "The topic is configured to retain its entries." + fields);
        checkup.notExamined(Question.DELETION, "Who may delete records or topics was not examined.");
    }

    private static void examineReplicas(TopicDescription topic, Config config, Checkup checkup) {
        String field = " topic=" + topic.name();
        List<Integer> behind = topic.partitions().stream()
                .filter(partition ->
                        partition.isr().size() < partition.replicas().size())
                .map(TopicPartitionInfo::partition)
                .toList();
        if (topic.partitions().stream()
                .anyMatch(partition -> partition.replicas().size() == 1)) {
            checkup.finding(
                    Check.REPLICATION,
                    "The topic has one replica, and Kafka does not sync writes to disk, so a power failure can undo"
                            + " grants."
                            + field,
                    Guarantee.DURABLE,
                    "Give the topic three replicas, or protect the resource with a guard.");
        } else if (!behind.isEmpty()) {
            checkup.finding(
                    Check.REPLICATION,
                    "Some replicas are not in sync." + field + " partitions=" + behind,
                    Guarantee.PROGRESS,
                    "Start the brokers that are down.");
        } else if (needsEveryReplica(topic, config)) {
            checkup.finding(
                    Check.REPLICATION,
                    "A write needs every replica, so the loss of one broker stops all locks." + field,
                    Guarantee.PROGRESS,
                    "Give the topic three replicas, and set min.insync.replicas=2.");
        } else {
            int fewest = topic.partitions().stream()
                    .mapToInt(partition -> partition.isr().size())
                    .min()
                    .orElse(0);
            checkup.sound(Check.REPLICATION, "Kafka lists all replicas as in sync." + field + " replicas=" + fewest);
        }
    }

    private static boolean needsEveryReplica(TopicDescription topic, Config config) {
        ConfigEntry needed = config.get("min.insync.replicas");
        return needed != null
                && needed.value() != null
                && topic.partitions().stream()
                        .anyMatch(partition -> partition.replicas().size() <= Long.parseLong(needed.value()));
    }
}
