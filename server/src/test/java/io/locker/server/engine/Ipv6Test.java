package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.LockName;
import io.locker.testkit.Await;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are named by IPv6 addresses. */
@Timeout(120)
@Tag("ci")
final class Ipv6Test {
    private static final String HOST = "[::1]";

    @Test
    void aNewNodeGetsASnapshot(@TempDir Path root) throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName(HOST)) != null, "There is no IPv6 here.");
        try (Nodes nodes = new Nodes(root, 1, 2, HOST)) {
            nodes.start(0);
            try (NodeTestClient line = new NodeTestClient(nodes.get(nodes.leader()))) {
                line.open("s", 120_000);
                // The log keeps its entries until a second snapshot follows them.
                for (int lock = 1; lock <= 2; lock++) {
                    line.execute(acquire("s", lock, "lock-" + lock));
                    Await.get(nodes.log(0).snapshot());
                }
            }
            ServerEngine added = nodes.start(1);

            Await.get(nodes.log(0).add(nodes.address(1)));

            Await.until(
                    "the new node knows the first hold",
                    () -> added.ask(table -> table.lock(new LockName("lock-1")).isPresent()));
        }
    }
}
