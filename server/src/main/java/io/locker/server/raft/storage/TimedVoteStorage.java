package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.LocalRaftMetaStorage;
import io.locker.server.raft.node.AdaptiveElectionTimeout;

/** SOFAJRaft's storage of the term and the vote, which reports how long its writes take. */
final class TimedVoteStorage extends LocalRaftMetaStorage {
    private final AdaptiveElectionTimeout timeout;

    TimedVoteStorage(String directory, RaftOptions options, AdaptiveElectionTimeout timeout) {
        super(directory, options);
        this.timeout = timeout;
    }

    @Override
    public boolean setVotedFor(PeerId candidate) {
        return timeout.timeVoteWrite(() -> super.setVotedFor(candidate));
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId candidate) {
        return timeout.timeVoteWrite(() -> super.setTermAndVotedFor(term, candidate));
    }
}
