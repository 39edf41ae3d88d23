package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.server.log.LogException;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node founds a cluster alone, the cluster grows, and the node restarts with its settings but without its data. */
@Tag("ci")
@Timeout(120)
final class LoneFounderTest {
    /** A spelling of the loopback address that a node treats as a name reachable from other machines. */
    private static final String REACHABLE = "127.1";

    private static final int FOUNDER = 0;

    @TempDir
    Path root;

    /** Grants a lock, and adds nodes. */
    private static void grow(Nodes nodes, int size) throws Exception {
        for (int node = 0; node < size; node++) {
            nodes.start(node);
        }
        try (NodeTestClient line = new NodeTestClient(nodes.get(nodes.leader()))) {
            line.open("s", 120_000);
            assertThat(line.execute(acquire("s", 1, "a"))).isInstanceOf(Reply.Granted.class);
        }
        for (int node = 1; node < size; node++) {
            Await.get(nodes.log(nodes.leader()).add(nodes.address(node)));
        }
    }

    private static boolean knowsTheHold(ServerEngine node) {
        return node.ask(table -> table.lock(new LockName("a")).isPresent());
    }

    @Test
    void rejoinsTheGrownClusterAfterItLostItsDisk() throws Exception {
        try (Nodes nodes = new Nodes(root, 1, 3, REACHABLE)) {
            grow(nodes, 3);
            assertThat(nodes.directory(FOUNDER).resolve("alone")).doesNotExist();
            nodes.stop(FOUNDER);
            nodes.loseDisk(FOUNDER);

            ServerEngine founder = nodes.start(FOUNDER, new VirtualTime());

            Await.get(founder.leaderFound());
            assertThat(founder.status().serves()).as("it serves by itself").isFalse();
            Await.until("it knows the hold", () -> knowsTheHold(founder));
            Await.until("it is a member", () -> founder.status().log().members().size() == 3);
        }
    }

    @Test
    void waitsWhileTheGrownClusterHasNoMajority() throws Exception {
        try (Nodes nodes = new Nodes(root, 1, 2, REACHABLE)) {
            grow(nodes, 2);
            nodes.kill(FOUNDER);
            nodes.loseDisk(FOUNDER);

            ServerEngine founder = nodes.start(FOUNDER, new VirtualTime());

            Await.until("it serves, or says who calls", () -> {
                Optional<String> reason = founder.status().log().waitsFor();
                return founder.status().serves() || reason.orElse("").endsWith("caller=" + nodes.address(1));
            });
            assertThat(founder.status().serves()).as("it serves by itself").isFalse();
        }
    }

    @Test
    void stopsItsSecondClusterWhenItDiscoversTheFirst() throws Exception {
        try (Nodes nodes = new Nodes(root, 1, 3)) {
            grow(nodes, 3);
            Await.until(
                    "all know the members",
                    () -> nodes.all().stream()
                            .allMatch(node -> node.status().log().members().size() == 3));
            IntStream.range(0, 3).forEach(nodes::kill);
            nodes.loseDisk(FOUNDER);
            // On the loopback the node founds a cluster without listening first; this clock never advances.
            ServerEngine second = nodes.start(FOUNDER, new VirtualTime());
            Await.get(second.leaderFound());

            nodes.start(1);
            nodes.start(2);

            Await.until("the founder stops", () -> second.failure().isDone());
            assertThat(second.failure().join()).hasMessageStartingWith("This node created a second cluster");
            assertThat(second.status().serves()).isFalse();
            nodes.kill(FOUNDER);
            assertThatThrownBy(() -> nodes.start(FOUNDER))
                    .isInstanceOf(LogException.class)
                    .hasMessageStartingWith("This node created a second cluster");
            assertThat(knowsTheHold(nodes.get(nodes.leader()))).isTrue();
        }
    }
}
