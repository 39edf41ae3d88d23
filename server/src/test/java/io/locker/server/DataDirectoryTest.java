package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.server.engine.ServerLimits;
import io.locker.server.log.LogException;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FileTree;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ownership and the file permissions of a data directory. */
@Timeout(180)
@Tag("ci")
final class DataDirectoryTest {
    @TempDir
    private Path folder;

    private static NodeAddress freeAddress() {
        return new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
    }

    private static FencingToken use(ServerConfig config, String lock) throws Exception {
        try (LockerServer server = TestNodes.start(config)) {
            Await.get(server.ready());
            try (Locker locker = Locker.open("locker://" + config.self().grpc());
                    Hold hold = locker.lock(lock).acquire()) {
                return hold.token();
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Test
    void aClusterRestoredFromACopyIssuesGreaterTokens() throws Exception {
        NodeAddress self = freeAddress();
        FencingToken before = use(TestNodes.alone(folder.resolve("data"), self), "a");
        Path copy = folder.resolve("copy");
        copy(folder.resolve("data"), copy);
        FencingToken last = use(TestNodes.alone(folder.resolve("data"), self), "a");

        assertThat(last).isGreaterThan(before);
        assertThatThrownBy(() -> TestNodes.start(TestNodes.alone(copy, self)))
                .isInstanceOf(LogException.class)
                .hasMessageStartingWith("The data directory is a copy");

        ServerConfig.Cluster second = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "second");
        ServerConfig moved =
                new ServerConfig(folder.resolve("new"), self, self.host(), second, ServerLimits.defaults());
        Map<String, String> original = FileTree.describe(copy);
        LockerServer.restore(copy, moved);
        assertThat(FileTree.describe(copy)).as("the source of the restore").isEqualTo(original);
        assertThat(use(moved, "a")).isGreaterThan(last);
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot/temp/notes", "log/LOG", "vote/2026", "lock", "format.new", "identity.new"})
    void aNodeRefusesToOverwriteTheOperatorsFiles(String name) throws Exception {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "the operator's");
        Map<String, String> before = FileTree.describe(folder);

        assertThatThrownBy(() ->
                        TestNodes.start(TestNodes.alone(folder, freeAddress())).close())
                .isInstanceOf(LogException.class)
                .hasMessageContaining("give the node an empty directory");
        assertThat(FileTree.describe(folder)).isEqualTo(before);
    }

    @Test
    void aFailedFirstStartDoesNotClaimTheDirectory() throws Exception {
        Path data = folder.resolve("data");
        try (ServerSocket taken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            NodeAddress free = freeAddress();
            for (NodeAddress wrong : List.of(
                    new NodeAddress(free.host(), port, free.grpcPort(), free.httpPort()),
                    new NodeAddress(free.host(), freeAddress().peerPort(), port, free.httpPort()),
                    new NodeAddress(free.host(), freeAddress().peerPort(), free.grpcPort(), port),
                    new NodeAddress("no-such-host.invalid", free.peerPort(), free.grpcPort(), free.httpPort()))) {
                ServerConfig config = TestNodes.alone(data, wrong);
                ServerConfig local = new ServerConfig(data, wrong, "127.0.0.1", config.cluster(), config.limits());
                assertThatThrownBy(() -> TestNodes.start(wrong.host().equals("127.0.0.1") ? local : config, open()))
                        .as("%s", wrong)
                        .isInstanceOfAny(LogException.class, BackendUnavailableException.class);
            }
        }
        assertThat(use(TestNodes.alone(data, freeAddress()), "a").value()).isPositive();
    }

    @Test
    void aWaitingNodeIsAliveButNotReadyAndReportsWhy() throws Exception {
        NodeAddress self = freeAddress();
        NodeAddress missing = freeAddress();
        ServerConfig config = TestNodes.member(folder.resolve("data"), self, List.of(self, missing));
        try (LockerServer server = TestNodes.start(config)) {
            Await.until(
                    "it says for what it waits",
                    () -> server.status().log().waitsFor().orElse("").contains("missing="));
            HttpResponse<String> ready = get(self, "/readyz");
            assertThat(ready.statusCode()).isEqualTo(503);
            assertThat(ready.body()).contains("are not responding. missing=" + missing.peer());
            assertThat(get(self, "/healthz").statusCode()).isEqualTo(200);
        }
    }

    private static HttpResponse<String> get(NodeAddress node, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + node.http() + path))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static SecurityConfig open() {
        SecurityConfig none = TestNodes.unprotected();
        return new SecurityConfig(none.access(), none.clients(), none.peers(), none.audit(), TestNodes.exposure(true));
    }

    @Test
    void aWildcardAddressIsRefusedAsANodeName() {
        for (String host : List.of("0.0.0.0", "*", "[::]", "::", "0")) {
            NodeAddress self = new NodeAddress(host, 1, 2, 3);
            assertThatThrownBy(() -> TestNodes.start(TestNodes.alone(folder.resolve("data"), self), open()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("--listen");
        }
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void otherUsersCannotReadTheDirectory() throws Exception {
        Path data = Files.createDirectory(
                folder.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        NodeAddress self = freeAddress();
        for (int start = 0; start < 2; start++) {
            use(TestNodes.alone(data, self), "a");
            try (Stream<Path> all = Files.walk(data)) {
                for (Path each : all.filter(Files::isDirectory).toList()) {
                    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                            .as("%s", each)
                            .isEqualTo("rwx------");
                }
            }
            Files.setPosixFilePermissions(data.resolve("log"), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void unrelatedFilesBesideTheDataStayReadable() throws Exception {
        Path data = Files.createDirectory(
                folder.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        Files.writeString(data.resolve("something"), "");
        use(TestNodes.alone(data, freeAddress()), "a");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwxr-xr-x");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("log"))))
                .isEqualTo("rwx------");
    }
}
