package io.locker.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
            RocksSettings.apply(Path.of(args[0]));
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void aCrashLeavesNoTemporaryFile(@TempDir Path temporary) throws Exception {
        TestProcess.java(List.of("-Djava.io.tmpdir=" + temporary), Crash.class, temporary.toString())
                .run()
                .requireSuccess();

        assertThat(temporary).isEmptyDirectory();
    }

    /** Loads RocksDB while the temporary directory and the cache are on a file system that is mounted noexec. */
    private static TestProcess.Result loadWithNoexec(Path temporary, Path data) {
        assumeTrue(
                "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/unshare")),
                "Only root with unshare can forbid programs in a directory.");
        String mount = "mount -t tmpfs -o noexec none \"$0\" && exec \"$@\"";
        List<String> command = new ArrayList<>(List.of("unshare", "-m", "sh", "-c", mount, temporary.toString()));
        command.addAll(ChildJvm.command("-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Crash.class.getName(), data.toString()));
        return TestProcess.command(command)
                .environment("XDG_CACHE_HOME", temporary.toString())
                .run();
    }

    @Test
    void theDataDirectoryStandsInForANoexecTemporaryOne(@TempDir Path temporary, @TempDir Path volume) {
        loadWithNoexec(temporary, volume.resolve("data")).requireSuccess();

        assertThat(volume).isEmptyDirectory();
    }

    @Test
    void withoutAnExecutableDirectoryTheMessageSaysWhatToDo(@TempDir Path temporary) {
        assertThat(loadWithNoexec(temporary, temporary.resolve("data")).output())
                .contains("LogException", "set java.io.tmpdir to a directory");
    }
}
