package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.command.ServerMain;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs three nodes with the settings of the Kubernetes manifest, and with the Secret that its comment creates. */
@OneAtATime
@Timeout(400)
final class KubernetesManifestTest {
    private static final Pattern VARIABLE = Pattern.compile("\\{name: (LOCKER_\\w+), value: \"?([^\"}]+)\"?}");
    private static final String NAMESPACE = "jobs";

    /** Stands in for {@code kubectl create secret}, and puts the files where the nodes will look. */
    private static final String KUBECTL = """
            kubectl() { for last; do :; done; mkdir secret; cp $(echo "${last#--from-file=}" | tr , ' ') secret; }
            """;

    @TempDir
    Path root;

    private final String manifest;
    private final NodeAddress ports = TestCluster.freeAddress();
    private final List<TestProcess> nodes = new ArrayList<>();

    KubernetesManifestTest() throws IOException {
        manifest = Files.readString(Path.of("../deploy/kubernetes/locker.yaml"));
    }

    @AfterEach
    void stop() {
        nodes.forEach(TestProcess::close);
    }

    @Test
    void theManifestOpensTheServerToNobodyByDefault() {
        assertThat(manifest)
                .contains("kind: NetworkPolicy", "secretName: locker", "LOCKER_SERVER_ACCESS_RULES")
                .doesNotContain("LOCKER_SERVER_INSECURE");
        assertThat(manifest.lines().filter(line -> line.contains("httpGet")))
                .isNotEmpty()
                .allMatch(probe -> probe.contains("scheme: HTTPS"));
    }

    @Test
    @Tag("ci")
    void theNodesFormAClusterThatServesOnlyItsUsers() throws IOException {
        Programs.need("openssl", "openssl");
        Programs.need("curl", "curl");
        createSecret();
        Files.write(
                root.resolve("hosts"),
                IntStream.range(0, 3).mapToObj(pod -> ip(pod) + " " + host(pod)).toList());
        IntStream.range(0, 3).forEach(this::start);

        String login = "Authorization: Bearer " + Files.readString(root.resolve("app.token"));
        for (int pod : List.of(0, 1, 2)) {
            Await.until(Duration.ofMinutes(2), "a ready pod", () -> {
                assertThat(nodes)
                        .allSatisfy(
                                node -> assertThat(node.isAlive()).as(node::out).isTrue());
                return status(pod, "/readyz", "Accept: */*").equals("200");
            });
            assertThat(status(pod, "/v1/locks/a", "Accept: */*")).isEqualTo("401");
            Await.until(
                    "an answer for a user",
                    () -> status(pod, "/v1/locks/a", login).equals("200"));
        }
    }

    private void createSecret() {
        String commands = manifest.lines()
                .dropWhile(line -> !line.startsWith("#   "))
                .takeWhile(line -> line.startsWith("#   "))
                .map(line -> line.substring(1))
                .collect(Collectors.joining("\n"));
        TestProcess.command("sh", "-ec", KUBECTL + commands)
                .directory(root)
                .environment("NAMESPACE", NAMESPACE)
                .run()
                .requireSuccess();
    }

    /** Only the ports, the IP address and the directories differ from those of a pod. */
    private void start(int pod) {
        Map<String, String> settings = new HashMap<>();
        VARIABLE.matcher(manifest)
                .results()
                .forEach(variable -> settings.put(
                        variable.group(1),
                        variable.group(2)
                                .replace("$(POD)", "locker-" + pod)
                                .replace("$(NAMESPACE)", NAMESPACE)
                                .replace("/etc/locker", root.resolve("secret").toString())));
        String ownPorts = ":" + ports.peerPort() + "/" + ports.grpcPort() + "/" + ports.httpPort();
        settings.computeIfPresent("LOCKER_SERVER_NODES", (name, all) -> all.replace(",", ownPorts + ",") + ownPorts);
        settings.put("LOCKER_SERVER_LISTEN", ip(pod));
        List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
        options.add("-Djdk.net.hosts.file=" + root.resolve("hosts"));
        nodes.add(TestProcess.java(
                        options,
                        ServerMain.class,
                        "--data=" + root.resolve("data" + pod),
                        "--peer-port=" + ports.peerPort(),
                        "--grpc-port=" + ports.grpcPort(),
                        "--http-port=" + ports.httpPort())
                .environment(variables -> variables.putAll(settings))
                .start());
    }

    private String status(int pod, String path, String header) {
        String server = host(pod) + ":" + ports.httpPort();
        String curl = "curl -s -m 20 --noproxy '*' --cacert clients.ca -o /dev/null -w '%{http_code}' \"$@\"";
        return TestProcess.command(
                        "sh",
                        "-c",
                        curl,
                        "curl",
                        "--resolve",
                        server + ":" + ip(pod),
                        "-H",
                        header,
                        "https://" + server + path)
                .directory(root)
                .run()
                .output();
    }

    private static String host(int pod) {
        return "locker-" + pod + ".locker." + NAMESPACE + ".svc";
    }

    private static String ip(int pod) {
        return "127.0.0.2" + pod;
    }
}
