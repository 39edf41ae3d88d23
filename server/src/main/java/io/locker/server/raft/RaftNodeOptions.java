package io.locker.server.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.node.PeerIds;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.raft.storage.DataDirectory;
import io.locker.server.raft.storage.FsyncListener;
import io.locker.server.raft.storage.ObservedStorageFactory;
import io.locker.server.raft.storage.RaftStateMachine;
import io.locker.server.raft.transport.PeerNodeOptions;
import io.locker.server.tls.ReloadingTls;
import java.util.Collection;
import java.util.Optional;

/** Converts a node's settings to SOFAJRaft's options. */
final class RaftNodeOptions {
    private static final int NO_TIMED_SNAPSHOTS = 0;

    /** Each message has about 512 kB of entries, which both nodes keep. SOFAJRaft's 256 would fill a small heap. */
    private static final int MESSAGES_IN_FLIGHT = 8;

    private RaftNodeOptions() {}

    static PeerNodeOptions of(
            RaftSettings settings,
            Optional<ReloadingTls> tls,
            DataDirectory directory,
            RaftStateMachine adapter,
            FsyncListener fsyncs) {
        PeerNodeOptions options = new PeerNodeOptions(tls);
        options.setElectionTimeoutMs((int) settings.electionTimeout().toMillis());
        RaftOptions raft = options.newRaftOptions();
        // Entries and votes are on disk before they count, and reads trust no clock.
        raft.setSync(true);
        raft.setSyncMeta(true);
        raft.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
        raft.setMaxReplicatorInflightMsgs(MESSAGES_IN_FLIGHT);
        raft.setOpenStatistics(false);
        options.setRaftOptions(raft);
        options.setFsm(adapter);
        options.setServiceFactory(new ObservedStorageFactory(fsyncs, options.electionTimeout()));
        Configuration founders = new Configuration();
        founders(settings, directory.identity()).forEach(founder -> founders.addPeer(PeerIds.parse(founder)));
        options.setInitialConf(founders);
        options.setLogUri(directory.part("log"));
        options.setRaftMetaUri(directory.part("vote"));
        options.setSnapshotUri(directory.part("snapshot"));
        options.setSnapshotIntervalSecs(NO_TIMED_SNAPSHOTS);
        // Reaching the peer port must not suffice to change the members.
        options.setDisableCli(true);
        // The shared timers sleep until they are due; SOFAJRaft's own timers poll the clock a thousand times a second.
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        return options;
    }

    /** Returns the founders, which matter while the log is empty. A data directory need not record them. */
    private static Collection<String> founders(RaftSettings settings, NodeIdentity self) {
        boolean unsaid = self.number() == 0
                && self.founders().isEmpty()
                && settings.group().founds();
        return unsaid ? settings.group().nodes() : self.founders().keySet();
    }
}
