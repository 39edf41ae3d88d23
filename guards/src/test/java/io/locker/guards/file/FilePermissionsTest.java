package io.locker.guards.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may access a file that a {@link FileGuard} has replaced. */
class FilePermissionsTest {
    private static final int STRANGER = 54_321;

    @TempDir
    Path directory;

    @BeforeEach
    void needsPosix() {
        assumeTrue(directory.getFileSystem().supportedFileAttributeViews().contains("posix"));
    }

    private Path create(String name, String mode) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "old");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static String modeOf(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private String defaultMode() throws IOException {
        return modeOf(Files.writeString(directory.resolve("plain"), ""));
    }

    private Path write(String name, FileGuard.Content content) throws IOException {
        new FileGuard(directory).write(new Offer(name, new FencingToken(5)), content);
        return directory.resolve(name);
    }

    private Path write(String name) throws IOException {
        return write(name, out -> out.write('x'));
    }

    private static void giveToStranger(Path file) throws IOException {
        try {
            Files.setAttribute(file, "unix:gid", STRANGER);
            Files.setAttribute(file, "unix:uid", STRANGER);
        } catch (FileSystemException e) {
            abort("Only root can give a file away.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rw-r-----", "rwxr-xr-x", "rw-rw-rw-", "r--------"})
    void aReplacedFileKeepsItsPermissions(String mode) throws IOException {
        Path file = create("a", mode);

        write("a");

        assertThat(file).hasContent("x");
        assertThat(modeOf(file)).isEqualTo(mode);
    }

    @Test
    void aNewFileHasTheUsualPermissions() throws IOException {
        assertThat(modeOf(write("a"))).isEqualTo(defaultMode());
    }

    @Test
    void nobodyElseCanOpenTheContentWhileItIsWritten() throws IOException {
        create("a", "rw-r-----");

        write("a", out -> {
            try (Stream<Path> files = Files.list(directory.resolve(".guard/new"))) {
                List<Path> unfinished = files.toList();
                assertThat(unfinished).hasSize(1);
                assertThat(modeOf(unfinished.get(0))).isEqualTo("rw-------");
            }
        });
    }

    @Test
    void aChangeOfPermissionsDuringTheWriteIsKept() throws IOException {
        create("a", "rw-r--r--");

        assertThat(modeOf(write("a", out -> create("a", "rw-r-----")))).isEqualTo("rw-r-----");
        assertThat(modeOf(write("b", out -> create("b", "rw-r-----")))).isEqualTo("rw-r-----");
    }

    @Test
    void aFileThatIsDeletedDuringTheWriteKeepsItsPermissions() throws IOException {
        Path file = create("a", "rw-r-----");

        assertThat(modeOf(write("a", out -> Files.delete(file)))).isEqualTo("rw-r-----");
    }

    @Test
    void aLinkIsReplacedByAFileWithThePermissionsOfItsTarget() throws IOException {
        Path secret = create("secret", "rw-------");
        Path link = Files.createSymbolicLink(directory.resolve("a"), secret);

        write("a");

        assertThat(Files.isSymbolicLink(link)).isFalse();
        assertThat(modeOf(link)).isEqualTo("rw-------");
        assertThat(secret).hasContent("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "a", "."})
    void aLinkToNoFileIsReplacedByANewFile(String target) throws IOException {
        Files.createSymbolicLink(directory.resolve("a"), Path.of(target));

        assertThat(modeOf(write("a"))).isEqualTo(defaultMode());
    }

    @Test
    void rootLeavesAFileToItsOwnerAndGroup() throws IOException {
        Path file = create("a", "rw-r-----");
        giveToStranger(file);

        write("a");

        assertThat(Files.readAttributes(file, "unix:uid,gid")).isEqualTo(Map.of("uid", STRANGER, "gid", STRANGER));
        assertThat(modeOf(file)).isEqualTo("rw-r-----");
    }

    /** Copies the permissions of a stranger's file as a writer does who is not in its group, and returns the result. */
    private String copyUnprivileged(String mode) throws IOException {
        Path old = create("old", mode);
        giveToStranger(old);
        Path fresh = create("fresh", "rw-------");
        PosixFileAttributeView view = Files.getFileAttributeView(fresh, PosixFileAttributeView.class);
        Object unprivileged = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PosixFileAttributeView.class}, (proxy, method, values) -> {
                    if (method.getName().matches("setOwner|setGroup")) {
                        throw new FileSystemException("Operation not permitted");
                    }
                    return method.invoke(view, values);
                });

        FilePermissions.of(old)
                .copy(Files.readAttributes(old, PosixFileAttributes.class), (PosixFileAttributeView) unprivileged);

        return modeOf(fresh);
    }

    @ParameterizedTest
    @CsvSource({"rw-r-----,rw-------", "rwxrwxr--,rwxr--r--", "rw-rw-rw-,rw-rw-rw-"})
    void aGroupThatCannotBeKeptPassesNoRightsToTheWriters(String before, String after) throws IOException {
        assertThat(copyUnprivileged(before)).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource({"rw-r-----,1", "rw-rw-r--,1", "rw-r--r--,0", "rw-------,0"})
    void aGroupThatLosesARightCausesAWarning(String mode, int expected) throws IOException {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord entry) {
                if (entry.getLevel().equals(Level.WARNING) && entry.getMessage().contains(directory.toString())) {
                    warnings.add(entry.getMessage());
                }
            }
        };
        Logger logger = Logger.getLogger(FileGuard.class.getName());
        logger.addHandler(handler);
        try {
            copyUnprivileged(mode);
        } finally {
            logger.removeHandler(handler);
        }

        assertThat(warnings)
                .hasSize(expected)
                .allSatisfy(each ->
                        assertThat(each).contains("file=" + directory.resolve("old"), "group=" + STRANGER, mode));
    }

    @Test
    void aFileSystemWithoutPosixPermissionsIsNotAskedForThem() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            FilePermissions permissions = FilePermissions.of(Files.writeString(zip.getPath("old"), "old"));
            Path fresh = Files.writeString(zip.getPath("fresh"), "x");

            permissions.copyTo(fresh);

            assertThat(permissions.whileWriting()).isEmpty();
            assertThat(fresh).hasContent("x");
        }
    }
}
