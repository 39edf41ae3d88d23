package io.locker.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.JRaftServiceLoader;
import com.alipay.sofa.jraft.util.timer.RaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.locker.memory.VirtualTime;
import io.locker.server.raft.node.AdaptiveElectionTimeout;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how long a candidate waits for votes, if its configured election timeout is 500 ms. */
final class SlowVotesTest {
    private final VirtualTime time = new VirtualTime();
    private final AdaptiveElectionTimeout timeout = new AdaptiveElectionTimeout(() -> 500, time);
    private final VoteTimer timer = new VoteTimer(new ManualTimer(), timeout::extraVoteMillis);
    private TimerTask scheduled = due -> {};
    private long millisLeft;

    private final class ManualTimer implements Timer {
        @Override
        @SuppressWarnings("NullAway") // the vote timer ignores the result
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            scheduled = task;
            millisLeft = unit.toMillis(delay);
            return null;
        }

        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }
    }

    private void pass(long millis) {
        for (long step = 0; step < millis; step++) {
            time.advance(Duration.ofMillis(1));
            try {
                if (--millisLeft == 0) {
                    scheduled.run(null);
                }
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }
    }

    private Timeout standForElection(long writeMillis) {
        Timeout election = timer.newTimeout(due -> {}, 500, TimeUnit.MILLISECONDS);
        timeout.timeVoteWrite(() -> {
            pass(writeMillis);
            return true;
        });
        return election;
    }

    @Test
    void onAFastDiskAnElectionEndsAfterTheConfiguredTime() {
        Timeout election = standForElection(20);
        pass(480);

        assertThat(election.isExpired()).isTrue();
    }

    @Test
    void onASlowDiskTheFirstElectionOutlastsTheVotersWrites() {
        Timeout election = standForElection(1_200);
        pass(2_500);
        assertThat(election.isExpired()).isFalse();

        pass(2_000);
        assertThat(election.isExpired()).isTrue();
    }

    @Test
    void aLateVoteGivesTheNextElectionEnoughTime() {
        Runnable responded = timeout.startVote();
        pass(5_000);
        responded.run();

        Timeout election = standForElection(1);
        pass(6_000);

        assertThat(election.isExpired()).isFalse();
    }

    @Test
    void anElectionThatWasWonDuringItsExtensionNeverExpires() {
        Timeout election = standForElection(1_200);
        assertThat(election.cancel()).isTrue();
        pass(10_000);

        assertThat(election.isExpired()).isFalse();
    }

    @Test
    void theRaftLibraryUsesThisTimer() {
        assertThat(JRaftServiceLoader.load(RaftTimerFactory.class).first()).isInstanceOf(VoteTimerFactory.class);
    }
}
