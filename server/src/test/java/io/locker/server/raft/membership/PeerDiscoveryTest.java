package io.locker.server.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.raft.membership.PeerDiscoveryResponse.Activity;
import io.locker.server.raft.node.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeerDiscoveryTest {
    private static final List<String> UNQUALIFIED = List.of("a:1", "b:1");

    private final Map<String, PeerDiscoveryResponse> running = new HashMap<>();
    private final PeerDiscovery discovery = new PeerDiscovery("a.x:1", nodes -> {
        Map<String, PeerDiscoveryResponse> responses = new HashMap<>(running);
        responses.keySet().retainAll(nodes);
        return responses;
    });

    private void runs(String node, Activity activity, String... members) {
        running.put(node, new PeerDiscoveryResponse(NodeIdentity.fresh(node), activity, "locker", List.of(members)));
    }

    @Test
    void outdatedListsOfMembersLeadToTheLeader() {
        runs("b:1", Activity.FOLLOWS, "a.x:1", "b:1", "c:1:5", "gone:1");
        runs("c:1", Activity.FOLLOWS, "a.x:1", "c:1:5", "d:1:6");
        runs("d:1", Activity.LEADS, "a.x:1", "c:1:5", "d:1:6");

        assertThat(discovery.round(List.of("b:1"), null)).containsOnlyKeys("b:1", "c:1", "d:1");
    }

    @Test
    void aCallerCountsOnlyIfItLeads() {
        runs("d:1", Activity.FOLLOWS, "a.x:1", "d:1");
        assertThat(discovery.round(List.of("gone:1"), "d:1")).isEmpty();

        runs("d:1", Activity.LEADS, "a.x:1", "d:1");
        assertThat(discovery.round(List.of("gone:1"), "d:1")).containsOnlyKeys("d:1");
    }

    @Test
    void aPeerThatRespondsOnlyToItsUnqualifiedNameIsFound() {
        assertThat(discovery.peersAreNamed(UNQUALIFIED, Map.of())).isFalse();

        runs("b:1", Activity.FOLLOWS, "a:1", "b:1");
        assertThat(discovery.peersAreNamed(UNQUALIFIED, Map.of())).isTrue();
    }

    @Test
    void aNodeKeepsTheNameUnderWhichItIsAMember() {
        runs("b:1", Activity.FOLLOWS, "a:1", "b:1");
        runs("c.x:1", Activity.LEADS, "a.x:1", "c.x:1");

        assertThat(discovery.peersAreNamed(UNQUALIFIED, running)).isFalse();
    }
}
