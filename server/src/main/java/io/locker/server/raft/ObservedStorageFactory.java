package io.locker.server.raft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import java.util.List;

/** Creates SOFAJRaft's storage, and notifies a listener of each write to the log. */
final class ObservedStorageFactory extends DefaultJRaftServiceFactory {
    private final FsyncListener listener;

    ObservedStorageFactory(FsyncListener listener) {
        this.listener = listener;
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
