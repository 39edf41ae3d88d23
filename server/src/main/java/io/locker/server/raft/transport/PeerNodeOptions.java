package io.locker.server.raft.transport;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import io.locker.server.raft.node.AdaptiveElectionTimeout;
import io.locker.server.tls.ReloadingTls;
import io.locker.spi.TimeSource;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * SOFAJRaft's options for one node, extended with the TLS settings for its peer connections and with an
 * {@link AdaptiveElectionTimeout}. SOFAJRaft reads the timeouts from these options each time it applies them.
 */
public final class PeerNodeOptions extends NodeOptions {
    /**
     * Nodes check for a leader at intervals of the election timeout plus a random delay of up to the timeout divided by
     * this number, so that they do not become candidates simultaneously. A longer delay detects a leader's failure
     * later.
     */
    private static final int ELECTION_SPREAD = 4;

    private final Optional<ReloadingTls> tls;
    private final AdaptiveElectionTimeout electionTimeout =
            new AdaptiveElectionTimeout(super::getElectionTimeoutMs, TimeSource.system());
    private volatile LongPredicate snapshotCheck = index -> true;

    private volatile Supplier<String> clusterId = () -> "";
    private volatile boolean started;

    public PeerNodeOptions(Optional<ReloadingTls> tls) {
        this.tls = tls;
    }

    /** Sets the source of the cluster id that each request carries. */
    public void setClusterId(Supplier<String> source) {
        clusterId = source;
    }

    String clusterId() {
        return clusterId.get();
    }

    public Optional<ReloadingTls> tls() {
        return tls;
    }

    public AdaptiveElectionTimeout electionTimeout() {
        return electionTimeout;
    }

    /** Sets the check that a snapshot, given by its last index, must pass before the node sends it. It may block. */
    public void verifySnapshotsWith(LongPredicate check) {
        snapshotCheck = check;
    }

    boolean maySendSnapshot(long index) {
        return snapshotCheck.test(index);
    }

    /** Records that the node has started. */
    public void started() {
        started = true;
    }

    /** Returns new options whose random delay grows with the timeout, so that slow nodes stand one by one. */
    public RaftOptions newRaftOptions() {
        int spread = getElectionTimeoutMs() / ELECTION_SPREAD;
        return new RaftOptions() {
            @Override
            public int getMaxElectionDelayMs() {
                return spread + electionTimeout.extraMillis();
            }

            // A single node elects itself while it starts, and the start fails if it steps down meanwhile. So until
            // then, it retries in a new term.
            @Override
            public boolean isStepDownWhenVoteTimedout() {
                return started;
            }
        };
    }

    @Override
    public int getElectionTimeoutMs() {
        return super.getElectionTimeoutMs() + electionTimeout.extraMillis();
    }

    /** Returns how long a leader remains in office without responses from a majority. No read relies on this lease. */
    @Override
    public int getLeaderLeaseTimeoutMs() {
        return super.getLeaderLeaseTimeoutMs() + electionTimeout.extraMillis();
    }
}
