package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.engine.ServerEngine;
import io.locker.server.log.ReplicatedLog;
import io.locker.server.raft.LeaderPin;
import io.locker.spi.TimeSource;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that every node knows the owner of a session. */
@Tag("ci")
class LeaderChangeTest {
    @TempDir
    private Path folder;

    private final List<ServerEngine> nodes = new ArrayList<>();
    private final List<AccessControl> controls = new ArrayList<>();
    private final LeaderPin pin = new LeaderPin();
    private final Audit audit = new Audit(Optional.empty(), TimeSource.system(), () -> AccessControlledNode.NOON);

    private void start() throws IOException {
        Path rules = Files.writeString(folder.resolve("rules"), "group all ann bob\nallow @all acquire *\n");
        Path tokens = Files.writeString(
                folder.resolve("tokens"),
                TestTokens.line(new Principal("ann"), AccessControlledNode.token("ann")) + "\n"
                        + TestTokens.line(new Principal("bob"), AccessControlledNode.token("bob")) + "\n");
        List<String> members = Stream.generate(() -> "127.0.0.1:" + TestServers.freePort())
                .limit(3)
                .toList();
        for (int i = 0; i < members.size(); i++) {
            ServerEngine node = AccessControlledNode.node(folder.resolve("node-" + i), members, i);
            nodes.add(node);
            controls.add(
                    new AccessControl(new AccessFiles(rules, Optional.of(tokens)), node, audit, Duration.ofSeconds(1)));
        }
    }

    private int leader() {
        List<ReplicatedLog> logs = nodes.stream().map(ServerEngine::log).toList();
        AtomicInteger leader = new AtomicInteger(-1);
        Await.until("a node serves", () -> {
            IntStream.range(0, nodes.size())
                    .filter(node -> nodes.get(node).status().serves() && pin.tryPin(logs.get(node), logs))
                    .findFirst()
                    .ifPresent(leader::set);
            return leader.get() >= 0;
        });
        return leader.get();
    }

    @AfterEach
    void stop() {
        pin.release();
        controls.forEach(AccessControl::close);
        nodes.forEach(ServerEngine::close);
        audit.close();
    }

    @Test
    void aSessionKeepsItsOwnerAfterALeaderChange() throws IOException {
        start();
        int first = leader();
        UserTestClient ann = new UserTestClient(controls.get(first).admit(AccessControlledNode.as("ann")));
        ann.open("s");
        assertThat(ann.execute(ann.acquire("s", 1, "orders"))).isInstanceOf(Reply.Granted.class);

        nodes.remove(first).close();
        controls.remove(first).close();
        pin.release();
        int second = leader();

        UserTestClient bob = new UserTestClient(controls.get(second).admit(AccessControlledNode.as("bob")));
        assertThat(bob.resume("s").alive()).isFalse();
        bob.denied(new Command.Release(bob.request("ann!s"), new ClaimId("ann!s", 1), 0));
        bob.open("s");
        assertThat(bob.execute(new Command.Release(bob.request("s"), new ClaimId("s", 1), 0)))
                .isEqualTo(Reply.UNKNOWN);
        UserTestClient again = new UserTestClient(controls.get(second).admit(AccessControlledNode.as("ann")));
        assertThat(again.resume("s").standings()).hasSize(1);
    }
}
