package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.WALRecoveryMode;

/**
 * The RocksDB settings for storing log entries.
 *
 * <p>RocksDB's log file grows with each entry, so each flush must also write the file's new size. RocksDB could reuse
 * old files instead, but only in recovery modes that would hide damaged data.
 */
public final class RocksSettings {
    private static final long WAL_BYTES = 256L << 20;
    private static final long BUFFER_BYTES = 32L << 20;
    private static final int BUFFERS = 3;

    /** The format of the table files. It is fixed, so that an update of RocksDB does not change what a node stores. */
    private static final int TABLE_FORMAT = 5;

    private static final Object MUTEX = new Object();

    @GuardedBy("MUTEX")
    private static boolean applied;

    private RocksSettings() {}

    /**
     * Applies the settings to all logs of this process. A damaged record may have been acknowledged, so it prevents the
     * log from opening. A torn last record was not acknowledged, and {@link TornRecordRepair} has already removed it.
     * (By default, RocksDB would open the log and silently drop everything after the damage.)
     *
     * @param data a data directory, in case RocksDB cannot be loaded from the temporary directory
     */
    public static void apply(Path data) {
        synchronized (MUTEX) {
            if (!applied) {
                RocksLibrary.load(data);
                register();
                applied = true;
            }
        }
    }

    private static void register() {
        DBOptions options = StorageOptionsFactory.getDefaultRocksDBOptions();
        // The default silently drops everything after damage in the middle of the file.
        options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
        options.setMaxTotalWalSize(WAL_BYTES);
        options.setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
        options.setKeepLogFileNum(4);
        StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options);
        // SOFAJRaft's defaults take 256 MB outside the heap before the first flush, and up to three times that.
        ColumnFamilyOptions buffers = StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions();
        buffers.setWriteBufferSize(BUFFER_BYTES);
        buffers.setMinWriteBufferNumberToMerge(1);
        buffers.setMaxWriteBufferNumber(BUFFERS);
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class, buffers);
        BlockBasedTableConfig tables = StorageOptionsFactory.getDefaultRocksDBTableConfig();
        tables.setFormatVersion(TABLE_FORMAT);
        StorageOptionsFactory.registerRocksDBTableFormatConfig(RocksDBLogStorage.class, tables);
    }
}
