package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Forwards SOFAJRaft's callbacks to the state machine, and stops this node's log if the state machine throws. */
public final class RaftStateMachine extends StateMachineAdapter {
    private static final System.Logger LOG = System.getLogger(RaftStateMachine.class.getName());
    static final String FILE = "table";
    private static final int BUFFER = 1 << 16;

    private final LogStateMachine machine;
    private final Consumer<List<String>> membersCommitted;
    private final SnapshotVerifier snapshots;
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final AtomicLong term = new AtomicLong();
    private volatile List<String> members = List.of();

    public RaftStateMachine(
            LogStateMachine machine, Consumer<List<String>> membersCommitted, SnapshotVerifier snapshots) {
        this.snapshots = snapshots;
        this.machine = machine;
        this.membersCommitted = membersCommitted;
    }

    /** Stops calling the state machine; a call in progress may still finish. */
    public void close() {
        stopped.set(true);
    }

    public long term() {
        return term.get();
    }

    /** Returns SOFAJRaft's ids of the last committed members; empty if none were committed since this node started. */
    public List<String> members() {
        return members;
    }

    @Override
    public void onApply(Iterator entries) {
        while (entries.hasNext()) {
            if (stopped.get()) {
                entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "This node has stopped."));
                return;
            }
            try {
                machine.apply(entries.getIndex(), bytes(entries.getData()));
            } catch (RuntimeException | Error e) {
                String why = "An entry cannot be applied. index=" + entries.getIndex() + " why=\"" + e + "\"";
                entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "%s", why));
                stop(new LogException(why, e));
                return;
            }
            entries.next();
        }
    }

    static byte[] bytes(ByteBuffer data) {
        ByteBuffer copy = data.duplicate();
        byte[] bytes = new byte[copy.remaining()];
        copy.get(bytes);
        return bytes;
    }

    /** Reports a failure that stops this node's log. */
    public void fail(LogException why) {
        stop(why);
    }

    private void stop(LogException why) {
        if (stopped.compareAndSet(false, true)) {
            machine.stopped(why);
        }
    }

    @Override
    public void onLeaderStart(long newTerm) {
        term.set(newTerm);
        tell(() -> machine.becameLeader(newTerm));
        LOG.log(Level.INFO, "This node is now the leader. term=" + newTerm);
    }

    @Override
    public void onLeaderStop(Status status) {
        tell(machine::lostLeadership);
        LOG.log(Level.INFO, "This node is no longer the leader. why=\"" + status.getErrorMsg() + '"');
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        term.set(context.getTerm());
        tell(() -> machine.leaderChanged(
                Optional.of(context.getLeaderId().getEndpoint().toString())));
        LOG.log(
                Level.INFO,
                "Another node is the leader. leader=" + context.getLeaderId().getEndpoint() + " term="
                        + context.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        tell(() -> machine.leaderChanged(Optional.empty()));
        LOG.log(
                Level.INFO,
                "This node has stopped following the leader. leader="
                        + context.getLeaderId().getEndpoint());
    }

    private void tell(Runnable what) {
        if (stopped.get()) {
            return;
        }
        try {
            what.run();
        } catch (RuntimeException | Error e) {
            stop(new LogException("The state machine failed. why=\"" + e + "\"", e));
        }
    }

    @Override
    public void onConfigurationCommitted(Configuration configuration) {
        members = configuration.listPeers().stream().map(PeerId::toString).toList();
        tell(() -> membersCommitted.accept(members));
    }

    @Override
    public void onError(RaftException e) {
        stop(new LogException("The Raft log has failed. why=\"" + e.getStatus() + "\"", e));
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        LogStateMachine.Image image;
        try {
            image = snapshots.recording(machine.save());
        } catch (RuntimeException | Error e) {
            done.run(new Status(RaftError.EIO, "The state machine cannot be saved: %s", e));
            stop(new LogException("The state machine cannot be saved. why=\"" + e + "\"", e));
            return;
        }
        DaemonThreads.start("locker-snapshot", () -> done.run(write(image, writer)));
    }

    /**
     * Writes the image, and forces it to disk. Every throwable is reported, even an OutOfMemoryError, or else SOFAJRaft
     * would wait for this snapshot forever and the log would keep growing.
     */
    static Status write(LogStateMachine.Image image, SnapshotWriter writer) {
        Path file = Path.of(writer.getPath(), FILE);
        try {
            writeFile(image, file);
        } catch (IOException | RuntimeException | Error e) {
            return new Status(RaftError.EIO, "The snapshot cannot be written. file=%s why=%s", file, e);
        }
        return writer.addFile(FILE)
                ? Status.OK()
                : new Status(RaftError.EIO, "The snapshot file cannot be registered.");
    }

    /** Writes an image to a file, and forces it to disk. */
    static void writeFile(LogStateMachine.Image image, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            FilePermissions.close(file);
            OutputStream out = new BufferedOutputStream(new PeriodicSyncOutputStream(channel), BUFFER);
            image.writeTo(out);
            out.flush(); // forces the remaining bytes to disk
        }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            read(machine, reader);
            snapshots.loaded(Path.of(reader.getPath(), FILE));
            members = List.copyOf(reader.load().getPeersList());
            return true;
        } catch (IOException | RuntimeException | Error e) {
            stop(new LogException(
                    "The snapshot cannot be read. file=" + Path.of(reader.getPath(), FILE) + " why=\"" + e + "\"", e));
            return false;
        }
    }

    /** Loads a snapshot into a state machine. */
    static void read(LogStateMachine machine, SnapshotReader reader) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(Path.of(reader.getPath(), FILE)), BUFFER)) {
            machine.load(in);
        }
    }
}
