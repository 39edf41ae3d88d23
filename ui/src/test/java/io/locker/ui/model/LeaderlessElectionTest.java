package io.locker.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LeaderlessElectionTest {
    private final Rounds rounds = new Rounds();
    private final FakeSource source = rounds.source;

    @Test
    void clientsThatLeadEachOthersElectionsRaiseNoAlarm() {
        source.elect("x", "a", "b").elect("y", "b", "a");

        Overview all = rounds.persisted();

        assertThat(all.elections()).hasSize(2);
        assertThat(all.leaderless()).isEmpty();
        assertThat(all.graph().edges()).isEmpty();
    }

    @Test
    void aDeadLeaderWithoutALiveCandidateIsReportedAtOnce() {
        source.elect("a", "a").elect("z", "dead", "dead.2");

        Overview all = rounds.next();

        assertThat(Rounds.names(all.leaderless())).containsExactly("z");
        assertThat(Rounds.names(all.elections())).containsExactly("z", "a");
    }

    @Test
    void aChangeOfLeaderIsReportedOnlyIfItStalls() {
        source.elect("x", "dead", "b");
        assertThat(rounds.next().leaderless()).isEmpty();
        assertThat(rounds.persisted().leaderless()).hasSize(1);

        source.elect("x", "b");
        assertThat(rounds.next().leaderless()).isEmpty();
    }

    @Test
    void anElectionNamedLikeAJobsLockRaisesTheAlarmToo() {
        source.elect("trains~schedule", "a");
        rounds.next();
        source.remove("trains~schedule");
        rounds.next();

        assertThat(Rounds.names(rounds.persisted().leaderless())).containsExactly("trains~schedule");
    }

    @Test
    void anElectionWithoutCandidatesIsRememberedForAWhile() {
        source.elect("x", "a");
        rounds.next();
        source.remove("x");

        assertThat(rounds.next().leaderless()).isEmpty();
        assertThat(rounds.persisted().leaderless()).hasSize(1);

        rounds.time.advance(LockTracker.ELECTION_MEMORY);
        assertThat(rounds.next().locks()).isEmpty();
    }
}
