package io.locker.benchmarks.cluster;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bson.Document;

/** A MongoDB replica set of three with default timeouts. A member has one address, so clients pass the proxies too. */
public final class MongoDeployment implements Deployment {
    private static final int NODES = 3;
    private static final String REPLICA_SET = "locks";
    private static final String PRIMARY = "PRIMARY";

    private final PeerNetwork network = new PeerNetwork();
    private final List<TestServer> nodes = new ArrayList<>();

    /** Starts the members, and waits until they have elected a primary. */
    public MongoDeployment() {
        List<Document> members = new ArrayList<>();
        for (int index = 0; index < NODES; index++) {
            TestServer node = TestServers.own(new MongoLaunchConfig(MongoLaunchConfig.Topology.MEMBER, List.of()));
            nodes.add(node);
            network.addProxy(index, node.port());
            members.add(new Document("_id", index).append("host", host(node)));
        }
        run(nodes.get(0), new Document("replSetInitiate", new Document("_id", REPLICA_SET).append("members", members)));
        awaitHealthy();
    }

    private static String host(TestServer node) {
        return PeerNetwork.HOST + ":" + node.port();
    }

    @Override
    public String address() {
        return nodes.stream()
                .map(MongoDeployment::host)
                .collect(Collectors.joining(",", "mongodb://", "/locker?replicaSet=" + REPLICA_SET));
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
        int index = statesSeenBy(nodes.get(0)).indexOf(PRIMARY);
        while (index < 0) {
            awaitHealthy();
            index = statesSeenBy(nodes.get(0)).indexOf(PRIMARY);
        }
        return nodes.get(index);
    }

    @Override
    public boolean isHealthy() {
        List<String> states = statesSeenBy(nodes.get(0));
        return states.stream().sorted().toList().equals(List.of(PRIMARY, "SECONDARY", "SECONDARY"))
                && nodes.stream().skip(1).allMatch(node -> statesSeenBy(node).equals(states));
    }

    @Override
    public String describeHealth() {
        return nodes.stream().map(MongoDeployment::statesSeenBy).toList().toString();
    }

    private static List<String> statesSeenBy(TestServer node) {
        try {
            return run(node, new Document("replSetGetStatus", 1)).getList("members", Document.class).stream()
                    .map(member -> member.getString("stateStr"))
                    .toList();
        } catch (MongoException unavailable) {
            return List.of();
        }
    }

    private static Document run(TestServer node, Document command) {
        try (MongoClient client = MongoClients.create(node.url() + "/?directConnection=true&timeoutMS=30000")) {
            return client.getDatabase("admin").runCommand(command);
        }
    }
}
