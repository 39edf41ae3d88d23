package io.locker.jdbc.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests where SQLite's native library is loaded from if the temporary directory forbids executables. */
@Tag("ci")
@Tag("each-java")
final class SqliteLibraryLoaderTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    @BeforeEach
    void onlyRootCanMount() {
        Assumptions.assumeTrue(
                "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/unshare")),
                "Only root with unshare can forbid programs in a directory.");
    }

    @Test
    void theCacheDirectoryIsUsedIfTheTemporaryOneIsNoexec() throws Exception {
        Path cache = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "cache");
        try (FileStoreProcess process = withoutProgramsInTemp(cache)) {
            assertThat(process.ask("write orders/42 held")).startsWith("written");

            // The library stays loaded when its file is gone, so nothing is left even if the process is killed now.
            assertThat(cache).isEmptyDirectory();
        } finally {
            Files.delete(cache);
        }
    }

    @Test
    void withoutAnExecutableLocationTheMessageSaysWhatToDo() throws IOException {
        try (FileStoreProcess process = beginWithoutProgramsInTemp(temp.resolve("no-programs/cache"))) {
            String line = process.answer();
            while (!line.contains("SQLite's native library could not be loaded")) {
                line = process.answer();
            }
            assertThat(line).contains("-Dorg.sqlite.tmpdir=DIRECTORY");
        }
    }

    private FileStoreProcess withoutProgramsInTemp(Path cache) throws IOException {
        FileStoreProcess process = beginWithoutProgramsInTemp(cache);
        String line = process.answer();
        while (!line.equals("ready")) {
            assertThat(line).doesNotContain("could not");
            line = process.answer();
        }
        return process;
    }

    /** Mounts only a test directory as noexec, because the cache may also be in the system's temporary directory. */
    private FileStoreProcess beginWithoutProgramsInTemp(Path cache) throws IOException {
        Path tmp = Files.createDirectory(temp.resolve("no-programs"));
        String mount = """
                mount --bind "$1" "$1" && mount -o remount,bind,noexec "$1" || exit
                export XDG_CACHE_HOME="$2" JAVA_TOOL_OPTIONS="'-Djava.io.tmpdir=$1'"
                shift 2 && exec "$@"
                """;
        List<String> wrapper = List.of("unshare", "-m", "sh", "-c", mount, "sh", tmp.toString(), cache.toString());
        return FileStoreProcess.begin(wrapper, temp.resolve("locks"), LONG);
    }
}
