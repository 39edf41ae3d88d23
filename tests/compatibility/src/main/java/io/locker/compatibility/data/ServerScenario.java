package io.locker.compatibility.data;

import io.locker.Locker;
import io.locker.remote.ClusterAdminClient;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.server.http.HttpLimits;
import io.locker.server.http.UiSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the {@link Scenario} on a node, with a snapshot halfway, writes a back-up, and exits as if it were killed. */
final class ServerScenario {

    private ServerScenario() {}

    /** Takes the output directory and the node's data directory. */
    public static void main(String[] args) throws Exception {
        Path out = Path.of(args[0]);
        NodeAddress node = new NodeAddress("127.0.0.1", 17_422, 17_420, 17_421);
        String address = "locker://" + node.grpc();
        LockerServer server = startUnprotected(alone(Path.of(args[1]), node));
        server.ready().get();
        Scenario scenario = new Scenario(options -> Locker.open(address, options));
        scenario.holdLocks();
        server.log().snapshot().get();
        scenario.queueAndAttach();
        scenario.report(out);
        ClusterAdminClient.open(address, Duration.ofMinutes(1)).backup(out.resolve("locks.backup"));
        Runtime.getRuntime().halt(0);
    }

    static ServerConfig alone(Path data, NodeAddress self) {
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "");
        return new ServerConfig(data, self, self.host(), cluster, ServerLimits.defaults());
    }

    static LockerServer startUnprotected(ServerConfig config) {
        SecurityConfig.Exposure local = new SecurityConfig.Exposure(false, Set.of(), UiSettings.Mode.OFF, false);
        SecurityConfig none =
                new SecurityConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), local);
        return LockerServer.start(config, none, HttpLimits.defaults());
    }
}
