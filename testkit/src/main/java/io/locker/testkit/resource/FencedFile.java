package io.locker.testkit.resource;

import io.locker.api.FencingToken;
import io.locker.testkit.check.ResourceAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A fenced resource in a file that many processes use at once. An operating system file lock serializes their accesses.
 * That lock is released when a process dies, so a kill between two accesses leaves the file consistent.
 *
 * <p>A process must open only one instance per file and read the file only through it, because closing any descriptor
 * of a file releases all of the process's locks on that file.
 *
 * <p>The first line contains the greatest token and the number of the last access, each as 20 digits; each following
 * line is one {@link ResourceAccess}.
 */
public final class FencedFile implements FencedResource, AutoCloseable {
    private static final int HEAD_BYTES = 42;

    private final Path path;
    private final FileChannel channel;
    /** Orders the threads of this process, which the operating system's lock does not tell apart. */
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Opens the file, creating it if it does not exist.
     *
     * @param path the path of the file
     */
    public FencedFile(Path path) {
        this.path = path;
        try {
            this.channel = FileChannel.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean access(FencingToken token, String who, ResourceAccess.Kind kind) {
        return underLock(() -> record(token.value(), who, kind));
    }

    private <T> T underLock(FileWork<T> work) {
        lock.lock();
        try (FileLock held = channel.lock()) {
            if (!held.isValid()) {
                throw new IOException("The file lock is no longer valid. path=" + path);
            }
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    private boolean record(long token, String who, ResourceAccess.Kind kind) throws IOException {
        long greatest = 0;
        long sequence = 0;
        if (channel.size() >= HEAD_BYTES) {
            String[] fields = read(HEAD_BYTES).trim().split(" ", -1);
            greatest = Long.parseLong(fields[0]);
            sequence = Long.parseLong(fields[1]);
        }
        ResourceAccess access = new ResourceAccess(sequence + 1, token, who, kind, token >= greatest);
        write(String.format(Locale.ROOT, "%020d %020d\n", Math.max(greatest, token), access.sequence()), 0);
        write(access.encode() + "\n", channel.size());
        return access.accepted();
    }

    private String read(long bytes) throws IOException {
        ByteBuffer into = ByteBuffer.allocate(Math.toIntExact(bytes));
        while (into.hasRemaining()) {
            if (channel.read(into, into.position()) < 0) {
                throw new IOException("The file is truncated. path=" + path);
            }
        }
        return StandardCharsets.UTF_8.decode(into.flip()).toString();
    }

    private void write(String text, long at) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes, at + bytes.position());
        }
    }

    @Override
    public List<ResourceAccess> accesses() {
        return underLock(() ->
                read(channel.size()).lines().skip(1).map(ResourceAccess::decode).toList());
    }

    /** Closes the file. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface FileWork<T> {
        T run() throws IOException;
    }
}
