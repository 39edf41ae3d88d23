package io.locker.server.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.raft.membership.PeerDiscoveryResponse.Activity;
import io.locker.server.raft.node.NodeIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a node that is not a founder adopts or draws an id. */
final class ClusterIdDecisionTest {
    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");

    private static PeerDiscoveryResponse member(String name, Map<String, Integer> founders) {
        return new PeerDiscoveryResponse(new NodeIdentity(name, 7, 0, founders), Activity.FOLLOWS, "locker", MEMBERS);
    }

    private static PeerDiscoveryResponse node(String name, String id) {
        return member(name, Map.of()).withClusterId(id);
    }

    private static Optional<String> decide(String self, PeerDiscoveryResponse... others) {
        return ClusterIdDecision.decide(node(self, ""), List.of(others), () -> 255);
    }

    @Test
    void theIdOfFoundersIsTheSameInEveryVersion() {
        assertThat(ClusterIdDecision.ofFounder(new NodeIdentity("a:1", 7, 0, Map.of("b:1", 8, "a:1", 7))))
                .isEqualTo("985ee2a642b3f872");
    }

    @Test
    void onlyTheFirstMemberDrawsAndOnlyIfAllHaveNone() {
        assertThat(decide("a:1", node("b:1", ""), node("c:1", ""))).hasValue("00000000000000ff");
        assertThat(decide("b:1", node("a:1", ""), node("c:1", ""))).isEmpty();
        assertThat(decide("a:1", node("b:1", ""))).isEmpty();
    }

    @Test
    void aMemberAdoptsAnIdUnlessItsPeersDisagree() {
        assertThat(decide("a:1", node("b:1", ""), node("c:1", "x"))).hasValue("x");
        assertThat(decide("a:1", node("b:1", "y"), node("c:1", "x"))).isEmpty();
        assertThat(decide("d:1", node("c:1", "x"))).isEmpty();
    }

    @Test
    void oneFounderThatKnewANamesakeIsNotBelieved() {
        assertThat(decide(
                        "a:1",
                        node("b:1", ""),
                        member("c:1", Map.of("a:1", 1, "b:1", 2, "c:1", 7)).withClusterId("x")))
                .isEmpty();
    }
}
