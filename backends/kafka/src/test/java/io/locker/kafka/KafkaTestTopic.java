package io.locker.kafka;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.Uuid;

/** One test's own topic on the broker that all tests share. */
final class KafkaTestTopic {
    private static final AtomicLong TOPICS = new AtomicLong(System.currentTimeMillis());

    private static final Duration FIRST_REQUESTS = Duration.ofSeconds(60);
    private static final Map<String, Boolean> WARM = new ConcurrentHashMap<>();

    private final String address;

    private KafkaTestTopic(String address) {
        this.address = address;
    }

    /** Allows for a newly started broker, whose first requests are slow on a busy machine; no test is about that. */
    static KafkaTestTopic onSharedBroker(String parameters) {
        TestServer broker = TestServers.shared(KafkaLaunchConfig.PLAIN);
        WARM.computeIfAbsent(broker.url(), url -> {
            on(broker, "replication=1&partitions=1").open(FIRST_REQUESTS).close();
            return true;
        });
        return on(broker, "replication=1&partitions=1" + parameters);
    }

    static KafkaTestTopic on(TestServer broker, String parameters) {
        return new KafkaTestTopic(broker.url() + "/test-" + TOPICS.incrementAndGet() + '?' + parameters);
    }

    /** Returns the same topic with other address parameters. */
    KafkaTestTopic with(String parameters) {
        return new KafkaTestTopic(address.substring(0, address.indexOf('?') + 1) + parameters);
    }

    /** Returns the broker's address in the format of Kafka's own clients. */
    String broker() {
        return address.substring("kafka://".length(), address.indexOf('/', "kafka://".length()));
    }

    String topic() {
        return address.substring(address.lastIndexOf('/') + 1, address.indexOf('?'));
    }

    String address() {
        return address;
    }

    /** Deletes topics, and waits until the broker knows it too. A client may have re-created them by then. */
    void delete(String... topics) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker()))) {
            List<String> names = List.of(topics);
            List<Uuid> deleted = ids(admin, names);
            admin.deleteTopics(names).all().get();
            Await.until("the topics are gone", () -> Collections.disjoint(ids(admin, names), deleted));
        }
    }

    private static List<Uuid> ids(Admin admin, List<String> names) {
        return admin.listTopics().listings().toCompletionStage().toCompletableFuture().join().stream()
                .filter(topic -> names.contains(topic.name()))
                .map(TopicListing::topicId)
                .toList();
    }

    /** The log of the first partition. */
    LogBackend open() {
        return open(Duration.ofSeconds(5)).partitions().get(0);
    }

    PartitionedLog open(Duration requestTimeout) {
        return (PartitionedLog) new KafkaBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), requestTimeout, TimeSource.system()));
    }
}
