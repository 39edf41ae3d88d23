package io.locker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Leadership;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.Role;
import io.locker.remote.ClusterAdminClient.TableStatus;
import io.locker.remote.ClusterAdminClient.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterRolesTest {
    private static final NodeStatus LEADER = node("a", "a", 9, "");

    private static NodeStatus node(String name, String leader, long applied, String waitsFor) {
        Leadership lead = new Leadership(2, leader, List.of("a", "b"), Map.of(), "");
        View view = new View(name, name.equals(leader), lead, new TableStatus(applied, 0, 0), waitsFor);
        return new NodeStatus(name, Optional.of(view), "");
    }

    private static Health health(NodeStatus... answers) {
        return ClusterRoles.judge(List.of(answers), Map.of());
    }

    @Test
    void aClusterIsHealthyOnceItsFollowersHaveCaughtUp() {
        Health lagging = health(LEADER, node("b", "a", 4, ""));

        assertThat(lagging.isHealthy()).isFalse();
        assertThat(lagging.nodes().get(1).lag()).hasValue(5);
        assertThat(health(LEADER, node("b", "a", 10, "")).isHealthy()).isTrue();
    }

    @Test
    void aNonVotingMemberIsNotReportedAsAFollower() {
        assertThat(health(LEADER, node("b", "", 9, "")).unhealthy())
                .extracting(Node::role)
                .containsExactly(Role.NO_LEADER);
        assertThat(health(LEADER, node("b", "a", 9, "admission")).unhealthy())
                .extracting(Node::role)
                .containsExactly(Role.WAITS_TO_JOIN);
    }

    @Test
    void aMemberThatCouldNotBeAskedFailsTheCheck() {
        assertThat(health(LEADER).unhealthy()).extracting(Node::name).containsExactly("b");
        assertThat(health(node("b", "a", 9, "")).isHealthy()).isFalse();
    }

    @Test
    void aRemovedNodeDoesNotFailTheCheckUnlessItServes() {
        NodeStatus follower = node("b", "a", 9, "");
        Health health = health(LEADER, follower, node("c", "", 1, ""));

        assertThat(health.nodes().get(2).role()).isEqualTo(Role.NOT_A_MEMBER);
        assertThat(health.isHealthy()).isTrue();
        assertThat(health(LEADER, follower, node("c", "c", 1, "")).isHealthy()).isFalse();
    }
}
