package io.locker.server.raft;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.WALRecoveryMode;

/** How the entries are kept on the disk. */
final class RocksSettings {
    private static final long WAL_BYTES = 256L << 20;
    private static final long BUFFER_BYTES = 32L << 20;
    private static final int BUFFERS = 3;

    private static final ReentrantLock GUARD = new ReentrantLock();

    private static boolean applied;

    private RocksSettings() {}

    /**
     * Takes effect for all logs of this process. A record that is damaged may have been acknowledged, and then the log
     * is not opened; one that is torn at the end was not, and {@link TornRecordRepair} has cut it off. (The default
     * would open the log and leave out everything behind the damage, as if it had never been acknowledged.)
     */
    static void apply() {
        GUARD.lock();
        try {
            if (!applied) {
                register();
                applied = true;
            }
        } finally {
            GUARD.unlock();
        }
    }

    private static void register() {
        RocksLibrary.load();
        DBOptions options = StorageOptionsFactory.getDefaultRocksDBOptions();
        options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
        options.setMaxTotalWalSize(WAL_BYTES);
        options.setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
        options.setKeepLogFileNum(4);
        StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options);
        // The engine's defaults take 256 MB outside the heap before the first flush, and up to three times that.
        ColumnFamilyOptions buffers = StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions();
        buffers.setWriteBufferSize(BUFFER_BYTES);
        buffers.setMinWriteBufferNumberToMerge(1);
        buffers.setMaxWriteBufferNumber(BUFFERS);
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class, buffers);
    }
}
