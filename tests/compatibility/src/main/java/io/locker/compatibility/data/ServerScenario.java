package io.locker.compatibility.data;

import io.locker.Locker;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;

/** Runs the {@link Scenario} on a node, with a snapshot halfway, writes a back-up, and exits as if it were killed. */
final class ServerScenario {

    private ServerScenario() {}

    /** Takes the output directory, the node's data directory, and the name of the release's administration client. */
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
        Class<?> client = Class.forName(args[2]);
        Object admin =
                client.getMethod("open", String.class, Duration.class).invoke(null, address, Duration.ofMinutes(1));
        client.getMethod("backup", Path.class).invoke(admin, out.resolve("locks.backup"));
        Runtime.getRuntime().halt(0);
    }
}
