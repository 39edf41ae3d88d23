package io.locker.server.raft;

import io.locker.server.log.LogStateMachine;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.raft.storage.FsyncListener;
import io.locker.spi.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens replicated logs without TLS and metrics. */
public final class TestLogs {

    private TestLogs() {}

    /** Returns the settings of a node in a group with the default name. */
    public static RaftSettings settings(
            Path directory, String address, String listen, List<String> members, Duration electionTimeout) {
        return new RaftSettings(directory, address, listen, group("", members), electionTimeout);
    }

    /** Returns a group with all members of a new log; without any, the node waits until a leader adds it. */
    public static RaftSettings.Group group(String name, List<String> members) {
        return new RaftSettings.Group(name, members, !members.isEmpty(), List.of());
    }

    public static RaftReplicatedLog open(RaftSettings settings, LogStateMachine machine) {
        return RaftReplicatedLog.open(settings, Optional.empty(), machine, new FsyncListener() {}, TimeSource.system());
    }
}
