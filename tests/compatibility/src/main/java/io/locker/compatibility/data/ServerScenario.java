package io.locker.compatibility.data;

import io.locker.Locker;
import io.locker.remote.ClusterAdminClient;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;

/** Runs the {@link Scenario} on a node, with a snapshot halfway, writes a back-up, and exits as if it were killed. */
final class ServerScenario {

    private ServerScenario() {}

    /** Takes the output directory and the node's data directory. */
    public static void main(String[] args) throws Exception {
        Path out = Path.of(args[0]);
        NodeAddress node = new NodeAddress("127.0.0.1", 17_422, 17_420, 17_421);
        String address = "locker://" + node.grpc();
        LockerServer server = LockerServer.start(ServerConfig.alone(Path.of(args[1]), node));
        server.ready().get();
        Scenario scenario = new Scenario(options -> Locker.open(address, options));
        scenario.holdLocks();
        server.log().snapshot().get();
        scenario.queueAndAttach();
        scenario.report(out);
        ClusterAdminClient.open(address, Duration.ofMinutes(1)).backup(out.resolve("locks.backup"));
        Runtime.getRuntime().halt(0);
    }
}
