package io.locker.server.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.LogId;
import io.locker.server.raft.node.PeerIds;
import org.junit.jupiter.api.Test;

final class CatchUpTrackerTest {
    private static final String OLD = "a:1,b:1,c:1";
    private static final String NEW = "a:1,b:1,c:1:7";
    private static final long LAG = CatchUpTracker.MAX_LAG.toNanos();

    private final CatchUpTracker tracker = new CatchUpTracker();
    private ConfigurationEntry latest = configuration(10, NEW, "");

    private static ConfigurationEntry configuration(long index, String members, String oldMembers) {
        return new ConfigurationEntry(
                new LogId(index, 2), JRaftUtils.getConfiguration(members), JRaftUtils.getConfiguration(oldMembers));
    }

    private boolean isCaughtUp(long applied, long committed, long now) {
        tracker.leaderCommitted(2, committed);
        return tracker.isCaughtUp(new ReplicaState(PeerIds.parse("c:1:7"), latest, applied), now);
    }

    @Test
    void aNewMemberCountsOnlyAfterTheJointConfiguration() {
        latest = configuration(1, OLD, "");
        assertThat(isCaughtUp(8, 8, 0)).isFalse();
        latest = configuration(9, NEW, OLD);
        assertThat(isCaughtUp(9, 9, 0)).isFalse();
        latest = configuration(10, NEW, "");
        assertThat(isCaughtUp(9, 9, 0)).isFalse();
        assertThat(isCaughtUp(10, 10, 0)).isTrue();
    }

    @Test
    void aMemberCountsWhileAnotherIsAddedButNotOnceRemoved() {
        assertThat(isCaughtUp(10, 10, 0)).isTrue();
        latest = configuration(11, NEW + ",d:1", NEW);
        assertThat(isCaughtUp(10, 10, 0)).isTrue();
        latest = configuration(13, "a:1,b:1,d:1", NEW + ",d:1");
        assertThat(isCaughtUp(12, 12, 0)).isFalse();
    }

    @Test
    void aFollowerMayTrailABusyLeaderButNotForLong() {
        assertThat(isCaughtUp(90, 100, 0)).isFalse();
        assertThat(isCaughtUp(190, 200, 1)).isTrue();
        assertThat(isCaughtUp(190, 300, LAG)).isTrue();
        assertThat(isCaughtUp(190, 400, 2 * LAG)).isFalse();
        assertThat(isCaughtUp(200, 500, 3 * LAG)).isFalse();
        assertThat(isCaughtUp(500, 510, 3 * LAG + 1)).isTrue();
    }

    @Test
    void aNodeThatWasCutOffMustCatchUpAgain() {
        assertThat(isCaughtUp(10, 10, 0)).isTrue();
        tracker.reset();
        assertThat(isCaughtUp(10, 50, 0)).isFalse();
    }

    @Test
    void aNewLeaderThatHasCommittedNothingProvesNothing() {
        assertThat(isCaughtUp(10, 10, 0)).isTrue();
        tracker.leaderCommitted(3, 0);
        assertThat(isCaughtUp(10, 10, 0)).isFalse();
    }
}
