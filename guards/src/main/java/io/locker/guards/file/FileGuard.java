package io.locker.guards.file;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A guard for the files of one directory. It replaces a file only if no later holder has accessed it.
 *
 * <pre>{@code
 * FileGuard files = new FileGuard(directory);
 * byte[] before = files.read("report.csv", hold).orElse(NOTHING); // shows the token
 * files.write("report.csv", hold, out -> out.write(after(before)));
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>The new content is written to a temporary file and flushed to disk. Then, under an operating system lock, the
 * token is compared and stored durably, and the new content atomically replaces the old. A reader therefore sees either
 * the old or the new content, a crash leaves one or the other, and no earlier holder can change the file after a later
 * one has accessed it.
 *
 * <p>This requires that all writers use this guard, on one machine and a local file system. A file must always be
 * guarded by the same lock, and its name must always be spelled the same way, even if the file system treats several
 * spellings as equal. The locks and tokens are in the subdirectory {@value #DIRECTORY}, to which every writer needs
 * write access. A process must load this class only once, not in two class loaders: when one copy closes a file, the
 * other loses its lock on it.
 *
 * <p>A replaced file keeps its POSIX permissions, and its group and owner as far as the writer may set them. If the
 * group changes, it gets no permission that others lack, and the guard logs a warning if the members of the old group
 * thereby lose a permission. Until the content is complete, only the writer can open it. In other respects it is a new
 * file: it does not keep access control lists or extended attributes, and other hard links keep the old content. A
 * symbolic link is replaced by a file with the permissions of its target, which stays unchanged.
 *
 * <h2>Threads and failures</h2>
 *
 * <p>All methods may be called from any thread. They block for disk I/O, and wait at most ten seconds for other writers
 * in the same directory. After an {@link IOException} the file is unchanged, unless the failure occurred in the last
 * step, flushing the directory to disk. Repeating the write is safe in either case.
 */
public final class FileGuard {
    /** The subdirectory that contains the tokens and locks. It must not be deleted while locks are in use. */
    public static final String DIRECTORY = ".guard";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Path directory;
    private final Path unfinished;
    private final TokenFiles tokens;

    /**
     * Creates a guard. No I/O.
     *
     * @param directory the directory of the files; it must exist when the guard is used
     */
    public FileGuard(Path directory) {
        this(directory, PATIENCE);
    }

    FileGuard(Path directory, Duration maxWait) {
        this.directory = directory;
        this.unfinished = directory.resolve(DIRECTORY).resolve("new");
        this.tokens = new TokenFiles(directory.resolve(DIRECTORY), maxWait);
    }

    /**
     * Replaces or creates a file.
     *
     * @param file the name of the file in the directory
     * @param hold the hold of the lock that protects it, which must not be shared. The guard checks only its token, not
     *     its validity
     * @param content the callback that writes the content; called before the guard takes any of its own locks
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     * @throws IllegalArgumentException if the name does not denote a file in this directory, or {@link Offer#of(String,
     *     Hold)} rejects the name or the hold
     * @throws IOException if an I/O error occurs, or {@code content} throws it
     */
    public void write(String file, Hold hold, Content content) throws IOException {
        write(Offer.of(file, hold), content);
    }

    /**
     * Does what {@link #write(String, Hold, Content)} does, for a resource that is named by a {@link LockName}.
     *
     * @param file the name of the file in the directory
     * @param hold the hold of the lock; must not be shared
     * @param content the callback that writes the content
     * @throws IOException if an I/O error occurs, or {@code content} throws it
     */
    public void write(LockName file, Hold hold, Content content) throws IOException {
        write(file.value(), hold, content);
    }

    /**
     * Replaces or creates a file, using a token that was received from elsewhere.
     *
     * @param offer the name of the file, and the token
     * @param content the callback that writes the content; called before the guard takes any of its own locks
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     * @throws IllegalArgumentException if the name does not denote a file in this directory
     * @throws IOException if an I/O error occurs, or {@code content} throws it
     */
    public void write(Offer offer, Content content) throws IOException {
        Path target = target(offer);
        DurableFiles.make(directory.resolve(DIRECTORY));
        DurableFiles.make(unfinished);
        FilePermissions permissions = FilePermissions.of(target);
        Path fresh = unfinished.resolve(UUID.randomUUID().toString());
        try {
            // The content may close its stream, so the flush to disk has a channel of its own.
            try (FileChannel channel = FileChannel.open(
                            fresh,
                            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                            permissions.whileWriting());
                    OutputStream out = Files.newOutputStream(fresh, StandardOpenOption.WRITE)) {
                content.writeTo(out);
                permissions.copyTo(fresh);
                channel.force(true);
            }
            tokens.admit(offer, () -> {
                Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                DurableFiles.keep(directory);
                return target;
            });
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /**
     * Deletes a file, if it exists.
     *
     * @param file the name of the file in the directory
     * @param hold the hold of the lock that protects it, which must not be shared. The guard checks only its token, not
     *     its validity
     * @return whether the file existed
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     * @throws IllegalArgumentException if the name does not denote a file in this directory, or {@link Offer#of(String,
     *     Hold)} rejects the name or the hold
     * @throws IOException if an I/O error occurs
     */
    public boolean delete(String file, Hold hold) throws IOException {
        Offer offer = Offer.of(file, hold);
        Path target = target(offer);
        return tokens.admit(offer, () -> {
            boolean was = Files.deleteIfExists(target);
            DurableFiles.keep(directory);
            return was;
        });
    }

    /**
     * Does what {@link #delete(String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param file the name of the file in the directory
     * @param hold the hold of the lock; must not be shared
     * @return whether the file existed
     * @throws IOException if an I/O error occurs
     */
    public boolean delete(LockName file, Hold hold) throws IOException {
        return delete(file.value(), hold);
    }

    /**
     * Reads a file on behalf of a holder. Records the token first, so that no earlier holder can change the file after
     * it was read.
     *
     * @param file the name of the file in the directory
     * @param hold the hold of the lock that protects it, which must not be shared. The guard checks only its token, not
     *     its validity
     * @return the content; empty if there is no such file
     * @throws StaleTokenException if a later holder has accessed the resource
     * @throws IllegalArgumentException if the name does not denote a file in this directory, or {@link Offer#of(String,
     *     Hold)} rejects the name or the hold
     * @throws IOException if an I/O error occurs
     */
    public Optional<byte[]> read(String file, Hold hold) throws IOException {
        Offer offer = Offer.of(file, hold);
        Path target = target(offer);
        return tokens.admit(offer, () -> {
            try {
                return Optional.of(Files.readAllBytes(target));
            } catch (NoSuchFileException none) {
                return Optional.empty();
            }
        });
    }

    /**
     * Does what {@link #read(String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param file the name of the file in the directory
     * @param hold the hold of the lock; must not be shared
     * @return the content; empty if there is no such file
     * @throws IOException if an I/O error occurs
     */
    public Optional<byte[]> read(LockName file, Hold hold) throws IOException {
        return read(file.value(), hold);
    }

    /**
     * Forgets files whose token has not been raised recently, and removes the leftovers of interrupted writers. The
     * greatest token that was forgotten becomes the floor for all files that the guard does not know, so an older token
     * is still never accepted.
     *
     * <p>A valid holder is rejected needlessly if its token is below the floor when it first accesses a file. With
     * tokens from one store, that affects only a hold older than {@code olderThan}, so choose an age longer than any
     * hold, such as 30 days.
     *
     * @param olderThan the minimum time since the token was last raised, on this machine's clock; at least one second
     * @return the number of files forgotten; the files themselves are not touched
     * @throws IOException if an I/O error occurs; a retry is safe
     */
    public int cleanUp(Duration olderThan) throws IOException {
        if (olderThan.toSeconds() < 1) {
            throw new IllegalArgumentException("olderThan must be at least one second. olderThan=" + olderThan);
        }
        DurableFiles.removeOld(unfinished, olderThan);
        return tokens.cleanUp(olderThan);
    }

    private Path target(Offer offer) {
        String file = offer.resource();
        Path name = directory.getFileSystem().getPath(file);
        boolean plain = name.getNameCount() == 1
                && !name.isAbsolute()
                && name.getFileName().toString().equals(file);
        if (!plain || file.equals(".") || file.equals("..") || file.equals(DIRECTORY)) {
            throw new IllegalArgumentException(
                    "The name must denote a file directly in the guarded directory. file=" + file);
        }
        return directory.resolve(name);
    }

    /** The content of a file. */
    @FunctionalInterface
    public interface Content {

        /**
         * Writes the content.
         *
         * @param out the destination; it is not buffered, and may be closed or left open
         * @throws IOException if the content cannot be written; the file is then unchanged
         */
        void writeTo(OutputStream out) throws IOException;
    }
}
