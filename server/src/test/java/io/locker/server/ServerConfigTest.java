package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerConfigTest {
    @TempDir
    Path data;

    private ServerConfig config(String... hosts) {
        List<NodeAddress> nodes = Stream.of(hosts).map(NodeAddress::parse).toList();
        return TestNodes.member(data, nodes.get(0), nodes);
    }

    @Test
    void aDomainIsAppendedOnlyToNamesThatLackIt() {
        ServerConfig config =
                config("a", "b.jobs.svc.cluster.local", "127.0.0.1", "[::1]").qualified("jobs.svc");

        assertThat(config.cluster().nodes())
                .extracting(NodeAddress::host)
                .containsExactly("a.jobs.svc", "b.jobs.svc.cluster.local", "127.0.0.1", "[::1]");
        assertThat(config.self().host()).isEqualTo("a.jobs.svc");
        assertThat(config.listen()).isEqualTo("a.jobs.svc");
    }

    @Test
    void aDomainDoesNotRenameTheOwnerOfADirectory() throws IOException {
        Files.writeString(data.resolve("format"), "locker-data 2 a:7422 second\n");
        ServerConfig config = config("a", "b");

        assertThat(config.qualified("jobs.svc")).isEqualTo(config);
    }
}
