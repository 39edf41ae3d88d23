package io.locker.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
@Tag("each-java")
final class RocksLibraryTest {

    /** A process that loads RocksDB and dies. */
    static final class Crash {
        private Crash() {}

        public static void main(String[] args) {
            RocksSettings.apply();
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void aCrashLeavesNoTemporaryFile(@TempDir Path temporary) throws Exception {
        TestProcess.java(List.of("-Djava.io.tmpdir=" + temporary), Crash.class)
                .run()
                .requireSuccess();

        assertThat(temporary).isEmptyDirectory();
    }
}
