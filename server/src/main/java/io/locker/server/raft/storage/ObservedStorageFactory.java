package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.locker.server.raft.node.AdaptiveElectionTimeout;
import java.util.List;

/** Creates SOFAJRaft's storage, which reports each write to the log and of a vote. */
public final class ObservedStorageFactory extends DefaultJRaftServiceFactory {
    private final FsyncListener listener;
    private final AdaptiveElectionTimeout electionTimeout;

    public ObservedStorageFactory(FsyncListener listener, AdaptiveElectionTimeout electionTimeout) {
        this.listener = listener;
        this.electionTimeout = electionTimeout;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        return new TimedVoteStorage(uri, options, electionTimeout);
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new Ipv6SnapshotStorage(options.getSnapshotUri(), options.getRaftOptions());
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new RocksDBLogStorage(uri, options) {
            @Override
            public int appendEntries(List<LogEntry> entries) {
                listener.fsyncStarted();
                try {
                    return super.appendEntries(entries);
                } finally {
                    listener.fsyncEnded();
                }
            }
        };
    }
}
