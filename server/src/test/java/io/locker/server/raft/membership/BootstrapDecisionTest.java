package io.locker.server.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.raft.membership.BootstrapDecision.Role;
import io.locker.server.raft.membership.PeerDiscoveryResponse.Activity;
import io.locker.server.raft.node.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the identity with which a node that has an empty data directory joins. */
final class BootstrapDecisionTest {
    private static final String SELF = "c:1";
    private static final List<String> NODES = List.of("a:1", "b:1", SELF);

    private final BootstrapDecision founding =
            new BootstrapDecision(new NodeIdentity(SELF, 30, 0, Map.of()), NODES, true);
    private final BootstrapDecision joining =
            new BootstrapDecision(new NodeIdentity(SELF, 30, 0, Map.of()), NODES, false);

    private static PeerDiscoveryResponse empty(String node, int incarnation, List<String> nodes) {
        return new PeerDiscoveryResponse(new NodeIdentity(node, incarnation, 0, Map.of()), Activity.EMPTY, "", nodes);
    }

    private static PeerDiscoveryResponse member(String node, Activity part, Map<String, Integer> founders) {
        return new PeerDiscoveryResponse(new NodeIdentity(node, 10, 0, founders), part, "locker", NODES);
    }

    private static Map<String, PeerDiscoveryResponse> round(PeerDiscoveryResponse... answers) {
        Map<String, PeerDiscoveryResponse> round = new HashMap<>();
        for (PeerDiscoveryResponse answer : answers) {
            round.put(answer.identity().node(), answer);
        }
        return round;
    }

    private static Map<String, PeerDiscoveryResponse> allEmpty(int incarnationOfB) {
        return round(empty("a:1", 10, NODES), empty("b:1", incarnationOfB, NODES));
    }

    @Test
    void aClusterIsFoundedOnceAllNodesHaveReportedNoDataTwice() {
        assertThat(founding.evaluateRound(allEmpty(20))).isEmpty();
        assertThat(founding.evaluateRound(allEmpty(21))).isEmpty(); // it lost its directory in between
        assertThat(founding.evaluateRound(round(empty("a:1", 10, NODES)))).isEmpty();
        assertThat(founding.waitsFor())
                .isEqualTo("The data directory is empty, and other nodes that may have data are not responding."
                        + " missing=b:1");
        assertThat(founding.evaluateRound(allEmpty(21))).isEmpty();

        Role role = founding.evaluateRound(allEmpty(21)).orElseThrow();
        assertThat(role.identity().number()).isZero();
        assertThat(role.identity().founders()).isEqualTo(Map.of("a:1", 10, "b:1", 21, SELF, 30));
    }

    @Test
    void aNodeSeenByAFounderIsAFounderToo() {
        Map<String, Integer> founders = Map.of("a:1", 10, "b:1", 20, SELF, 30);
        Role role = founding.evaluateRound(round(member("a:1", Activity.FOLLOWS, founders)))
                .orElseThrow();

        assertThat(role.identity().number()).isZero();
        assertThat(role.identity().founders()).isEqualTo(founders);
    }

    @Test
    void aNodeThatLostItsDataWaitsForALeaderAndIsANewMember() {
        Map<String, Integer> founders = Map.of("a:1", 10, "b:1", 20, SELF, 29);
        assertThat(founding.evaluateRound(round(member("a:1", Activity.FOLLOWS, founders), empty("b:1", 21, NODES))))
                .isEmpty();
        assertThat(founding.waitsFor()).startsWith("The data directory is empty, but other nodes have data");

        Role role = founding.evaluateRound(round(member("a:1", Activity.LEADS, founders)))
                .orElseThrow();
        assertThat(role.identity().peer().toString()).isEqualTo("c:1:30");
        assertThat(role.group()).isEqualTo("locker");
    }

    @Test
    void aSingleFounderWaitsForALeaderIfAnotherNodeContactsIt() {
        BootstrapDecision alone = new BootstrapDecision(new NodeIdentity(SELF, 30, 0, Map.of()), List.of(SELF), true);
        assertThat(alone.evaluateCaller("a:1", Map.of())).isEmpty();
        assertThat(alone.evaluateCaller("a:1", round(member("a:1", Activity.FOLLOWS, Map.of()))))
                .isEmpty();

        Role role = alone.evaluateCaller("a:1", round(member("a:1", Activity.LEADS, Map.of())))
                .orElseThrow();
        assertThat(role.identity().peer().toString()).isEqualTo("c:1:30");
    }

    @Test
    void nodesWithDifferentSettingsDoNotFoundALog() {
        Map<String, PeerDiscoveryResponse> others =
                round(empty("a:1", 10, NODES), empty("b:1", 20, List.of("b:1", SELF)));
        assertThat(founding.evaluateRound(others)).isEmpty();
        assertThat(founding.evaluateRound(others)).isEmpty();
        assertThat(founding.waitsFor()).isEqualTo("All nodes of a new cluster must have the same list of nodes.");
    }

    @Test
    void aJoiningNodeIsANewMemberEvenIfItWasAMemberBefore() {
        assertThat(joining.evaluateRound(Map.of())).isEmpty();
        Role role = joining.evaluateRound(round(member("a:1", Activity.FOLLOWS, Map.of())))
                .orElseThrow();

        assertThat(role.identity().number()).isEqualTo(30);
    }

    @Test
    void aStatusIsParsedBackAndOtherTextIsRejected() {
        PeerDiscoveryResponse said = member("[::1]:7422", Activity.LEADS, Map.of("a:1", 10, "[::1]:7422", 20));
        assertThat(PeerDiscoveryResponse.parse(said.text())).contains(said);
        PeerDiscoveryResponse plain = empty(SELF, 30, List.of());
        assertThat(PeerDiscoveryResponse.parse(plain.text())).contains(plain);
        for (String other : List.of(
                "",
                "locker",
                plain.text().replace("locker-standing 1", "locker-standing 2"),
                plain.text().replace("EMPTY", "ELSE"),
                plain.text().replace(" 30 ", " thirty "),
                plain.text().replace("c:1", "c"),
                plain.text() + " more")) {
            assertThat(PeerDiscoveryResponse.parse(other)).as(other).isEmpty();
        }
    }
}
