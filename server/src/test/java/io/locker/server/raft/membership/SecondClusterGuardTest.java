package io.locker.server.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.log.LogException;
import io.locker.server.raft.membership.PeerDiscoveryResponse.Activity;
import io.locker.server.raft.node.NodeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which callers a node that founded a cluster alone refuses, and which stop it. */
final class SecondClusterGuardTest {
    private static final String SELF = "a:1";
    private static final String CALLER = "b:1";
    private static final NodeIdentity FOUNDER = new NodeIdentity(SELF, 10, 0, Map.of(SELF, 10));

    private final List<LogException> failures = new ArrayList<>();
    private List<String> members = List.of(SELF);
    private CompletableFuture<PeerDiscoveryResponse> answer = new CompletableFuture<>();

    @TempDir
    Path root;

    private final class ScriptedNode implements SecondClusterGuard.GuardedNode {
        @Override
        public PeerDiscoveryResponse standing() {
            return new PeerDiscoveryResponse(FOUNDER, Activity.LEADS, "locker", members);
        }

        @Override
        public CompletableFuture<PeerDiscoveryResponse> ask(String other, PeerDiscoveryResponse own) {
            return answer;
        }

        @Override
        public void failed(LogException why) {
            failures.add(why);
        }
    }

    @BeforeEach
    void found() {
        start().beginsAs(FOUNDER);
    }

    private SecondClusterGuard start() {
        return new SecondClusterGuard(root, new ScriptedNode());
    }

    private void callerSays(Activity part, String group, int number, String... counted) {
        NodeIdentity caller = new NodeIdentity(CALLER, 20, number, Map.of());
        answer = CompletableFuture.completedFuture(new PeerDiscoveryResponse(caller, part, group, List.of(counted)));
    }

    private void assertOnlyRefused() {
        assertThat(start().admits(CALLER)).isFalse();
        assertThat(failures).isEmpty();
    }

    @Test
    void aNodeThatAnotherClusterListsStopsUntilItsMarkerIsDeleted() throws IOException {
        callerSays(Activity.LEADS, "locker", 20, SELF, "b:1:20", "c:1:30");

        assertThat(start().admits(CALLER)).isFalse();

        assertThat(failures).hasSize(1);
        assertThatThrownBy(this::start).hasMessageStartingWith("This node created a second cluster");
        Files.delete(root.resolve("second-cluster"));
        callerSays(Activity.FOLLOWS, "locker", 20, SELF, "b:1:20", "c:1:30");
        assertThat(start().admits(CALLER)).isFalse();
    }

    @Test
    void aClusterThatGrewFromARestoredNodeStopsTheNode() {
        callerSays(Activity.LEADS, "second", 20, SELF, "b:1:20", "c:1:30");

        assertThat(start().admits(CALLER)).isFalse();

        assertThat(failures).hasSize(1);
    }

    @Test
    void aCallerThatDidNotAnswerIsAskedAgain() {
        SecondClusterGuard guard = start();
        answer = CompletableFuture.failedFuture(new LogException("The node does not respond.", null));
        assertThat(guard.admits(CALLER)).isFalse();
        assertThat(failures).isEmpty();

        callerSays(Activity.LEADS, "locker", 0, "a:1:9", CALLER, "c:1");

        assertThat(guard.admits(CALLER)).isFalse();
        assertThat(failures).hasSize(1);
    }

    @Test
    void aCallerWithoutAMajorityIsRefusedButDoesNotStopTheNode() {
        callerSays(Activity.FOLLOWS, "locker", 20, SELF, "b:1:20");
        assertOnlyRefused();
    }

    @Test
    void aLeaderThatTriesToAddTheNodeDoesNotStopIt() {
        callerSays(Activity.LEADS, "locker", 0, CALLER);
        assertOnlyRefused();
    }

    @Test
    void aRestoredClusterThatListsTheNodeDoesNotStopIt() {
        callerSays(Activity.LEADS, "second", 0, SELF, CALLER, "c:1");
        assertOnlyRefused();
    }

    @Test
    void aMemberThatIsNotCommittedYetIsAdmitted() {
        members = List.of(SELF, "b:1:20");

        assertThat(start().admits(CALLER)).isTrue();
    }

    @Test
    void aRemovedLeaderDoesNotStopAClusterThatShrankAgain() {
        SecondClusterGuard guard = start();
        guard.membersCommitted(List.of(SELF, "b:1:20"));
        guard.membersCommitted(List.of(SELF));
        callerSays(Activity.LEADS, "locker", 20, SELF, "b:1:20");

        assertThat(guard.admits(CALLER)).isTrue();
        assertThat(start().admits(CALLER)).isTrue();
        assertThat(failures).isEmpty();
    }

    @Test
    void aNodeThatJoinsAfterAFailedFirstStartAdmitsItsPeers() {
        start().beginsAs(FOUNDER.newcomer());

        assertThat(start().admits(CALLER)).isTrue();
    }
}
