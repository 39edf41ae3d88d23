package io.locker.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.WALRecoveryMode;

@Tag("ci")
final class RocksSettingsTest {

    /** A process in which a second thread applies the settings while the first is still loading the library. */
    static final class TwoThreads {
        private TwoThreads() {}

        public static void main(String[] args) throws Exception {
            Runnable apply = () -> RocksSettings.apply(Path.of("target"));
            FutureTask<Void> applying = new FutureTask<>(apply, null);
            Thread first = new Thread(apply);
            Thread second = new Thread(applying);
            synchronized (NativeLibraryLoader.getInstance()) {
                first.start();
                Await.until("the first thread is held up", () -> first.getState() == Thread.State.BLOCKED);
                second.start();
                Await.until(
                        "the second thread waits or is done",
                        () -> second.getState() == Thread.State.BLOCKED || applying.isDone());
                assertThat(applying).as("the second call").isNotDone();
            }
            applying.get();
            assertThat(StorageOptionsFactory.getRocksDBOptions(null, RocksDBLogStorage.class)
                            .walRecoveryMode())
                    .isEqualTo(WALRecoveryMode.TolerateCorruptedTailRecords);
            ColumnFamilyOptions buffers =
                    StorageOptionsFactory.getRocksDBColumnFamilyOptions(null, RocksDBLogStorage.class);
            assertThat(buffers.writeBufferSize() * buffers.maxWriteBufferNumber())
                    .isLessThan(100L << 20);
        }
    }

    @Test
    void aSecondThreadWaitsUntilTheSettingsAreApplied(@TempDir Path temporary) throws Exception {
        TestProcess.Result result = TestProcess.java(List.of("-Djava.io.tmpdir=" + temporary), TwoThreads.class)
                .run();

        assertThat(result.exitCode()).as(result.output()).isZero();
    }
}
