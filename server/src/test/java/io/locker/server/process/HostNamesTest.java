package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests three nodes that are named like the pods of the Kubernetes manifest. A hosts file stands in for DNS. */
@OneAtATime
@Timeout(400)
@Tag("ci")
final class HostNamesTest {
    private static final String DOMAIN = "--domain=jobs.svc";
    private static final Duration STARTS = Duration.ofMinutes(2);

    @TempDir
    Path root;

    private final NodeAddress ports = TestCluster.freeAddress();
    private final String[] ips = {"127.0.0.11", "127.0.0.12", "127.0.0.13"};
    private final Map<Integer, TestServer> running = new HashMap<>();

    @AfterEach
    void stop() {
        running.values().forEach(TestServer::close);
    }

    private NodeAddress pod(int node) {
        return new NodeAddress("locker-" + node + ".locker", ports.peerPort(), ports.grpcPort(), ports.httpPort());
    }

    private void publishAddresses() throws IOException {
        List<String> lines = IntStream.range(0, 3)
                .mapToObj(node ->
                        ips[node] + " " + pod(node).host() + " " + pod(node).host() + ".jobs.svc")
                .toList();
        Files.move(
                Files.write(root.resolve("hosts.new"), lines), root.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Starts or restarts a node, on a volume that is empty when its name is first used. */
    private void start(int node, String volume, String... options) {
        kill(node);
        List<String> resolver =
                List.of("env", "JAVA_TOOL_OPTIONS='-Djdk.net.hosts.file=" + root.resolve("hosts") + "'");
        LockerNodeLaunchConfig config = ProcessCluster.member(pod(node), List.of(pod(0), pod(1), pod(2)))
                .with(options)
                .behind(resolver);
        running.put(
                node, TestServers.own(config.with("--data=" + root.resolve(volume + node), "--listen=" + ips[node])));
    }

    private void kill(int node) {
        Optional.ofNullable(running.remove(node)).ifPresent(TestServer::close);
    }

    private void startCluster(String... options) throws IOException {
        publishAddresses();
        IntStream.range(0, 3).forEach(node -> start(node, "first", options));
        awaitAll("/readyz", STARTS);
    }

    /** Returns the body of a successful response; otherwise empty. */
    private String get(int node, String path) {
        try {
            URI uri = URI.create("http://" + ips[node] + ":" + ports.httpPort() + path);
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(10_000);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            return "";
        }
    }

    private void awaitAll(String path, Duration atMost) {
        Await.until(
                atMost,
                "all nodes pass " + path,
                () -> running.keySet().stream()
                        .noneMatch(node -> get(node, path).isEmpty()));
    }

    @Test
    @Tag("slow")
    void anExistingClusterKeepsItsNamesEvenOnANewDisk() throws IOException {
        startCluster();

        start(0, "first", DOMAIN);
        start(1, "second", DOMAIN);

        awaitAll("/readyz", STARTS);
        for (int node = 0; node < 3; node++) {
            assertThat(get(node, "/v1/cluster")).contains(pod(1).peer()).doesNotContain("jobs.svc");
        }
    }

    @Test
    @Tag("slow")
    void aNewClusterTakesQualifiedNamesAndKeepsThem() throws IOException {
        startCluster(DOMAIN);

        start(0, "first", DOMAIN);
        start(1, "second", DOMAIN);

        awaitAll("/readyz", STARTS);
        for (int node = 0; node < 3; node++) {
            assertThat(get(node, "/v1/cluster"))
                    .contains("locker-1.locker.jobs.svc:")
                    .doesNotContain(".locker:");
        }
    }

    @Test
    void aNodeIsFoundAfterAnotherHasInheritedItsAddress() throws IOException {
        startCluster();
        kill(1);
        kill(2);
        ips[1] = ips[2];
        ips[2] = "127.0.0.12";
        start(1, "first");
        start(2, "first");
        awaitAll("/livez", STARTS);
        Await.letPass(Duration.ofSeconds(2)); // the nodes connect to the outdated addresses

        publishAddresses();

        awaitAll("/readyz", Await.SOON); // Java's default cache would outlast this
    }
}
