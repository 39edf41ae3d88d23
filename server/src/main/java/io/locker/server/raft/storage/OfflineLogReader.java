package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the data directory of a stopped node, to start a new log from it: the last snapshot, and all later entries.
 * Some of those entries may have existed only on this node. Their senders got either no response or an unknown outcome.
 */
public final class OfflineLogReader {
    private static final String GROUP = "reading";

    private final Path directory;
    private final LogStateMachine machine;
    private long index;

    private OfflineLogReader(Path directory, LogStateMachine machine) {
        this.directory = directory;
        this.machine = machine;
    }

    /** Loads the snapshot and all entries into the state machine, and returns the last term. */
    long read() throws IOException {
        readSnapshot();
        readEntries();
        return RaftFilesCheck.term(directory);
    }

    private void readSnapshot() throws IOException {
        LocalSnapshotStorage storage =
                new Ipv6SnapshotStorage(directory.resolve("snapshot").toString(), new RaftOptions());
        if (!storage.init(null)) {
            throw new IOException("The snapshots cannot be read.");
        }
        try (SnapshotReader reader = storage.open()) {
            if (reader != null) {
                RaftStateMachine.read(machine, reader);
                index = reader.load().getLastIncludedIndex();
            }
        } finally {
            storage.shutdown();
        }
    }

    private void readEntries() throws IOException {
        LogStorage storage = new RocksDBLogStorage(directory.resolve("log").toString(), new RaftOptions());
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId(GROUP);
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        if (!storage.init(options)) {
            throw new IOException("The entries cannot be read.");
        }
        try {
            long last = storage.getLastLogIndex();
            if (last > index && storage.getFirstLogIndex() > index + 1) {
                throw new IOException("Entries are missing between the snapshot and the log.");
            }
            for (long next = index + 1; next <= last; next++) {
                LogEntry entry = storage.getEntry(next);
                if (entry == null || entry.isCorrupted()) {
                    throw new IOException("An entry is damaged. index=" + next);
                }
                if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                    machine.apply(next, RaftStateMachine.bytes(entry.getData()));
                }
            }
        } finally {
            storage.shutdown();
        }
    }

    /** Reads a directory that no node is using, and leaves it unchanged. */
    public static long read(Path root, LogStateMachine machine) {
        try (DataDirectoryCopy copy = new DataDirectoryCopy()) {
            copy.fillFrom(root);
            TornRecordRepair.cutOff(copy.root().resolve("log"));
            return new OfflineLogReader(copy.root(), machine).read();
        } catch (IOException | RuntimeException e) {
            throw new LogException(
                    "The data directory cannot be read. directory=" + root + " why=\"" + e.getMessage() + "\"", e);
        }
    }
}
