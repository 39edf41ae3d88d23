package io.locker.testsupport.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/** A file system in memory that a test can fill. Without the right to mount one, the test is skipped. */
public final class SmallDisk implements AutoCloseable {
    private final Path directory;

    /**
     * Mounts the file system.
     *
     * @param directory an empty directory
     * @param megabytes the size
     */
    public SmallDisk(Path directory, int megabytes) {
        this.directory = directory;
        Assumptions.assumeTrue(
                OS.LINUX.isCurrentOs()
                        && run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", directory.toString()),
                "Disks cannot be made here.");
    }

    /**
     * Fills all but a twentieth, so that a server on the disk keeps running.
     *
     * @throws IOException if the file system cannot be read
     */
    public void fill() throws IOException {
        FileStore disk = Files.getFileStore(directory);
        long bytes = disk.getUsableSpace() - disk.getTotalSpace() / 20;
        assertThat(run(
                        "fallocate",
                        "-l",
                        Long.toString(bytes),
                        directory.resolve("ballast").toString()))
                .isTrue();
    }

    private static boolean run(String... command) {
        return TestProcess.command(command).run().exitCode() == 0;
    }

    @Override
    public void close() {
        assertThat(run("umount", "--lazy", directory.toString())).isTrue();
    }
}
