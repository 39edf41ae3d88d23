package io.locker.server.raft.storage;

import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the data directory of a running node was removed or replaced. Writes to the open files still succeed
 * then, so the log itself does not notice.
 *
 * <p>Once a second, it compares the key of the lock file with the original one. The node keeps that file open, so no
 * other file can get its key. The watch never opens the file, because closing it would release the process's lock. It
 * has its own thread, so that a disk that hangs delays nothing else.
 */
final class DataDirectoryWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DataDirectoryWatch.class.getName());

    private final Path lockFile;
    private final @Nullable Object original;
    private final ScheduledExecutorService executor =
            new ScheduledThreadPoolExecutor(1, task -> DaemonThreads.create("locker-data-watch", task));
    private volatile Optional<String> fault = Optional.empty();

    /** Creates a watch for the lock file that the node has just opened. */
    DataDirectoryWatch(Path lockFile) throws IOException {
        this.lockFile = lockFile;
        original = keyOf(lockFile);
    }

    void start() {
        var _ = executor.scheduleWithFixedDelay(this::poll, 1, 1, TimeUnit.SECONDS);
    }

    /** Returns the result of the latest check; empty if the directory was in place. */
    Optional<String> fault() {
        return fault;
    }

    private void poll() {
        Optional<String> found = check().map(sentence -> sentence + " file=" + lockFile);
        if (!found.equals(fault)) {
            fault = found;
            found.ifPresentOrElse(
                    message -> LOG.log(Level.ERROR, message),
                    () -> LOG.log(Level.INFO, "The data directory is in place again. file=" + lockFile));
        }
    }

    private Optional<String> check() {
        try {
            return Objects.equals(keyOf(lockFile), original)
                    ? Optional.empty()
                    : Optional.of("The data directory or its lock file was replaced, so a restart may lose all data.");
        } catch (NoSuchFileException e) {
            return Optional.of("The data directory or its lock file is gone, so a restart may lose all data.");
        } catch (IOException e) {
            return Optional.of("The data directory cannot be accessed. why=\"" + e + "\"");
        }
    }

    /** Returns null on a file system without keys, where only a removal is detected. */
    private static @Nullable Object keyOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
