package io.locker.compatibility.data;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs a founder, which derives its cluster's id, and a restored node, which stores one. Writes each {@code id.txt}.
 */
final class ClusterIds {

    private ClusterIds() {}

    /** Takes the output directory, and the directory for the data of both nodes. */
    public static void main(String[] args) throws Exception {
        Path out = Path.of(args[0]);
        Path data = Path.of(args[1]);
        run(ServerScenario.alone(data.resolve("founder"), node(17_432)), out.resolve("founder"));

        NodeAddress self = node(17_442);
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "second");
        ServerConfig restored =
                new ServerConfig(data.resolve("restored"), self, self.host(), cluster, ServerLimits.defaults());
        LockerServer.restore(data.resolve("founder"), restored);
        run(restored, out.resolve("restored"));
        Runtime.getRuntime().halt(0);
    }

    private static NodeAddress node(int peerPort) {
        return new NodeAddress("127.0.0.1", peerPort, peerPort - 2, peerPort - 1);
    }

    private static void run(ServerConfig config, Path out) throws Exception {
        try (LockerServer server = ServerScenario.startUnprotected(config)) {
            server.ready().get();
            Await.until(
                    "the node has an id", () -> !server.log().clusterId().id().isEmpty());
            Files.writeString(
                    Files.createDirectories(out).resolve("id.txt"),
                    server.log().clusterId().id() + "\n");
        }
    }
}
