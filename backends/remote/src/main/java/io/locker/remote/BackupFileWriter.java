package io.locker.remote;

import com.google.protobuf.ByteString;
import io.locker.wire.FileChecksumTrailer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file that appears under its name only once it is completely on disk, and never replaces an existing file.
 * Only its owner may read it.
 */
final class BackupFileWriter implements AutoCloseable {
    private final Path file;
    private final Path fresh;
    private @Nullable FileChannel channel;

    BackupFileWriter(Path file) throws IOException {
        this.file = file.toAbsolutePath();
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        fresh = Files.createTempFile(this.file.getParent(), this.file.getFileName() + ".", ".part");
    }

    /** Starts or restarts writing, and discards anything written so far. */
    void begin() {
        try {
            close(channel);
            channel = FileChannel.open(fresh, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void add(ByteString bytes) {
        FileChannel open = channel;
        try {
            for (ByteBuffer part : bytes.asReadOnlyByteBufferList()) {
                while (open != null && part.hasRemaining()) {
                    open.write(part);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives the completely written file its final name. */
    void finish() throws IOException {
        FileChannel open = channel;
        if (open != null) {
            open.force(true);
        }
        FileChecksumTrailer.check(fresh);
        rename();
        try (FileChannel names = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /**
     * Prefers a hard link, which never replaces a file that is created concurrently; not every file system supports
     * links.
     */
    private void rename() throws IOException {
        try {
            Files.createLink(file, fresh);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (IOException | UnsupportedOperationException e) {
            Files.move(fresh, file);
        }
    }

    private static void close(@Nullable FileChannel channel) throws IOException {
        if (channel != null) {
            channel.close();
        }
    }

    @Override
    public void close() throws IOException {
        close(channel);
        Files.deleteIfExists(fresh);
    }
}
