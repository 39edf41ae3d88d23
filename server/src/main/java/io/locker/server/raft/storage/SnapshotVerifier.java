package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.locker.server.log.LogStateMachine;
import io.locker.server.raft.node.RaftCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Keeps a leader from sending a snapshot that was damaged on its disk, which would stop each node that receives it.
 *
 * <p>A node has either written or loaded each snapshot that it could send, so it keeps their checksums in memory. It
 * replaces a damaged snapshot from its state machine. To stop instead would cost the majority, because the node that
 * needs the snapshot cannot help yet.
 */
public final class SnapshotVerifier {
    private static final System.Logger LOG = System.getLogger(SnapshotVerifier.class.getName());

    /** SOFAJRaft may still send a snapshot while later ones are being written. */
    private static final int REMEMBERED = 4;

    private final Path directory;
    private final LogStateMachine machine;
    private final Supplier<Node> node;
    private final Queue<Long> checksums = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean replacing = new AtomicBoolean();
    private final AtomicLong lastDamaged = new AtomicLong();

    public SnapshotVerifier(Path directory, LogStateMachine machine, Supplier<Node> node) {
        this.directory = directory;
        this.machine = machine;
        this.node = node;
    }

    /** Returns an image that records its checksum when it is written. */
    LogStateMachine.Image recording(LogStateMachine.Image image) {
        return out -> {
            CRC32C checksum = new CRC32C();
            image.writeTo(new CheckedOutputStream(out, checksum));
            remember(checksum.getValue());
        };
    }

    /** Records the checksum of a file that the state machine has just accepted. */
    void loaded(Path file) throws IOException {
        remember(checksum(file));
    }

    private void remember(long checksum) {
        checksums.add(checksum);
        if (checksums.size() > REMEMBERED) {
            checksums.remove();
        }
    }

    /** Reads the snapshot that ends at an index, and returns whether it is intact. If it is not, replaces it first. */
    public boolean maySend(long index) {
        Path file = directory.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index).resolve(RaftStateMachine.FILE);
        if (isIntact(file)) {
            return true;
        }
        if (replacing.compareAndSet(false, true)) {
            Level level = lastDamaged.getAndSet(index) == index ? Level.DEBUG : Level.ERROR;
            try {
                LOG.log(level, "The snapshot is damaged, so this node writes a new one; check its disk. file=" + file);
                replace(index, file);
            } catch (IOException | CompletionException e) {
                LOG.log(level, "The damaged snapshot was not replaced; the node keeps trying. why=\"" + e + '"');
            } finally {
                replacing.set(false);
            }
        }
        return false;
    }

    private boolean isIntact(Path file) {
        try {
            return checksums.contains(checksum(file));
        } catch (IOException e) {
            return false;
        }
    }

    private static long checksum(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }

    /** SOFAJRaft takes no second snapshot at one index, so a leader without later entries rewrites the file itself. */
    private void replace(long index, Path file) throws IOException {
        if (!leadsAndEndsAt(index)) {
            RaftCalls.whenDone("The snapshot was not saved.", node.get()::snapshot)
                    .join();
            return;
        }
        LogStateMachine.Image image = machine.save();
        if (leadsAndEndsAt(index)) { // otherwise the image may include a later entry
            Path draft = file.resolveSibling(RaftStateMachine.FILE + ".new");
            RaftStateMachine.writeFile(recording(image), draft);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            DataDirectory.syncDirectory(Objects.requireNonNull(file.getParent()));
        }
    }

    private boolean leadsAndEndsAt(long index) {
        return node.get().isLeader() && node.get().getLastLogIndex() == index;
    }
}
