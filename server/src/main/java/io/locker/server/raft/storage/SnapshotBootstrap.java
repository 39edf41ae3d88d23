package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import io.locker.server.raft.node.PeerIds;
import io.locker.server.raft.node.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the data of a node that has only a snapshot, as if the node had been a member at that index and term and had
 * not voted. The next election uses a later term.
 */
public final class SnapshotBootstrap {
    private final RaftSettings settings;
    private final long index;
    private final long term;
    private final List<PeerId> members;

    public SnapshotBootstrap(RaftSettings settings, long index, long term) {
        this.settings = settings;
        this.index = index;
        this.term = term;
        members = settings.group().nodes().stream().map(PeerIds::parse).toList();
    }

    public void write(LogStateMachine.Image image) {
        DataDirectory directory = DataDirectory.begin(settings);
        try {
            boolean finished = false;
            try {
                writeSnapshot(directory, image);
                writeVote(directory);
                directory.finish(settings);
                finished = true;
            } finally {
                if (!finished) {
                    directory.giveUp();
                }
            }
        } catch (IOException e) {
            throw new LogException(
                    "The node's data cannot be written. directory=" + settings.directory() + " why=\"" + e + "\"", e);
        } finally {
            directory.close();
        }
    }

    private void writeSnapshot(DataDirectory directory, LogStateMachine.Image image) throws IOException {
        Path root = Path.of(directory.part("snapshot"));
        LocalSnapshotStorage storage = new Ipv6SnapshotStorage(root.toString(), new RaftOptions());
        if (!storage.init(null)) {
            throw new IOException("The snapshot directory cannot be created.");
        }
        try {
            SnapshotWriter writer = storage.create();
            if (writer == null) {
                throw new IOException("The snapshot cannot be created.");
            }
            Status written = RaftStateMachine.write(image, writer);
            if (!written.isOk()) {
                throw new IOException(written.getErrorMsg());
            }
            SnapshotMeta.Builder meta =
                    SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term);
            members.forEach(member -> meta.addPeers(member.toString()));
            if (!writer.saveMeta(meta.build())) {
                throw new IOException("The snapshot's metadata cannot be saved.");
            }
            writer.close();
            if (storage.getLastSnapshotIndex() != index) {
                throw new IOException("The snapshot cannot be stored.");
            }
        } finally {
            storage.shutdown();
        }
        syncAll(root);
    }

    private void writeVote(DataDirectory directory) throws IOException {
        Path root = Files.createDirectories(Path.of(directory.part("vote")));
        StablePBMeta vote = StablePBMeta.newBuilder()
                .setTerm(term)
                .setVotedfor(PeerId.emptyPeer().toString())
                .build();
        if (!new ProtoBufFile(root.resolve("raft_meta").toString()).save(vote, true)) {
            throw new IOException("The term cannot be written.");
        }
        syncAll(root);
    }

    private static void syncAll(Path root) throws IOException {
        try (Stream<Path> found = Files.walk(root)) {
            for (Path each : found.filter(Files::isDirectory).toList()) {
                DataDirectory.syncDirectory(each);
            }
        }
    }
}
