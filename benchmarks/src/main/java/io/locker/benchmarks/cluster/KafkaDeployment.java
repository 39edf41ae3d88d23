package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Three Kafka nodes with default timeouts. The topic has one partition, so that its leader writes every lock. The
 * deployment is healthy only after a client has created the topic.
 */
public final class KafkaDeployment implements Deployment {
    private static final int NODES = 3;
    private static final String TOPIC = "locker";

    private final PeerNetwork network = new PeerNetwork();
    private final List<TestServer> nodes = new ArrayList<>();

    /** Starts the nodes, and waits until all brokers serve. */
    public KafkaDeployment() {
        Ports ports = Ports.free(NODES);
        for (int node = 0; node < NODES; node++) {
            network.addProxy(node, ports.peers().get(node));
            network.addProxy(node, ports.elections().get(node));
            nodes.add(TestServers.own(new KafkaNodeLaunchConfig(ports, node)));
        }
        Await.until(KafkaLaunchConfig.PLAIN.startsWithin(), "all brokers serve", this::allServe);
    }

    private boolean allServe() {
        return IntStream.range(0, NODES)
                .allMatch(node -> new KafkaLaunchConfig(List.of(), Optional.empty(), node)
                        .isReady(nodes.get(node).port()));
    }

    private String hosts() {
        return nodes.stream().map(node -> "127.0.0.1:" + node.port()).collect(Collectors.joining(","));
    }

    @Override
    public String address() {
        return "kafka://" + hosts() + "/" + TOPIC + "?partitions=1";
    }

    @Override
    public List<TestServer> servers() {
        return List.copyOf(nodes);
    }

    @Override
    public Optional<PeerNetwork> network() {
        return Optional.of(network);
    }

    @Override
    public TestServer leader() {
        List<TestServer> found = new ArrayList<>();
        Await.until("the partition has a leader", () -> {
            partition().map(TopicPartitionInfo::leader).ifPresent(leader -> found.add(nodes.get(leader.id())));
            return !found.isEmpty();
        });
        return found.get(0);
    }

    /** A broker that has just returned may still describe the time before its absence, so the answer must repeat. */
    @Override
    public boolean isHealthy() {
        if (!allServe()) {
            return false;
        }
        Optional<TopicPartitionInfo> first = partition();
        Await.letPass(Duration.ofSeconds(1));
        return first.filter(partition -> partition.isr().size() == NODES).isPresent() && first.equals(partition());
    }

    @Override
    public String describeHealth() {
        return partition().toString();
    }

    private Optional<TopicPartitionInfo> partition() {
        try (Admin admin = Admin.create(Map.<String, Object>of(
                "bootstrap.servers", hosts(), "request.timeout.ms", 5_000, "default.api.timeout.ms", 5_000))) {
            return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .findFirst();
        } catch (ExecutionException unavailable) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The thread was interrupted while it waited for Kafka.", e);
        }
    }
}
