package io.locker.spring.mvc;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.locker.spring.method.MethodWarnings;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StreamUtils;

/**
 * Receives a body, and replays it, followed by a failure of the transfer. All bodies share one allowance of memory, so
 * that waiting requests cannot fill the heap. What does not fit goes to a file.
 */
final class ReceivedBody extends ServletInputStream {
    /** The bytes left for whole chunks. A body's last part is smaller than the container's own buffers. */
    private static final Semaphore MEMORY = new Semaphore(16 << 20);

    private static final long MAX_IN_FILE = 1L << 30;
    private static final int CHUNK = 8 << 10;

    final ServletInputStream rest;

    /** Completes when a reader has got all that was received. */
    final CompletableFuture<Boolean> replayed = new CompletableFuture<>();

    boolean touched;

    private final Queue<InputStream> parts = new ArrayDeque<>();
    private final AtomicInteger reserved = new AtomicInteger();
    private long unread;
    private @Nullable FileChannel file;
    private @Nullable Exception failure;

    /** Receives the whole body, or else only the first byte, for which Spring waits even if it rejects the body. */
    ReceivedBody(ServletInputStream stream, boolean whole, MethodWarnings warnings) {
        rest = stream;
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        ByteBuffer unstored = ByteBuffer.allocate(0);
        try {
            while (!unstored.hasRemaining()
                    && StreamUtils.copyRange(stream, chunk, 0, whole ? CHUNK - 1 : 0) == CHUNK) {
                unstored = ByteBuffer.wrap(chunk.toByteArray());
                chunk.reset();
                store(unstored, warnings);
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
        chunk.write(unstored.array(), unstored.position(), unstored.remaining());
        parts.add(new ByteArrayInputStream(chunk.toByteArray()));
        unread += chunk.size();
    }

    /** Leaves in the buffer what it cannot store. */
    private void store(ByteBuffer chunk, MethodWarnings warnings) {
        try {
            if (file == null && MEMORY.tryAcquire(CHUNK)) {
                reserved.addAndGet(CHUNK);
                parts.add(new ByteArrayInputStream(chunk.array(), chunk.arrayOffset(), CHUNK));
                chunk.position(CHUNK);
            } else {
                append(chunk);
            }
        } catch (IOException e) {
            warnings.warn(
                    "The end of a long body arrives under the lock of its handler, so a slow client can hold that"
                            + " lock. Set maxHold, or timing = AFTER_BINDING.",
                    "why=" + e);
        }
        unread += chunk.position();
    }

    /** Leaves the file's position at the start, from where it is replayed. */
    private void append(ByteBuffer chunk) throws IOException {
        if (file == null) {
            file = FileChannel.open(Files.createTempFile("locker-body", null), READ, WRITE, DELETE_ON_CLOSE);
            parts.add(Channels.newInputStream(file));
        }
        long length = file.size();
        if (length >= MAX_IN_FILE) {
            throw new IOException("The body is longer than 1 GiB.");
        }
        while (chunk.hasRemaining()) {
            file.write(chunk, length + chunk.position());
        }
    }

    void returnAllowance() {
        MEMORY.release(reserved.getAndSet(0));
    }

    /** Returns the allowance, and deletes the file. */
    void discard() {
        returnAllowance();
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException unwritten) {
            // Nobody needs the file's content any more.
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 1 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        touched = true;
        int count = -1;
        // A channel copies each transfer into native memory, which its thread keeps.
        while (unread > 0 && (count = parts.element().read(buffer, offset, Math.min(length, CHUNK))) < 0) {
            parts.remove();
        }
        unread -= Math.max(count, 0);
        if (unread == 0) {
            parts.clear();
            discard();
            replayed.complete(true);
        }
        if (count >= 0) {
            return count;
        }
        if (failure instanceof IOException broken) {
            throw broken;
        }
        if (failure instanceof RuntimeException refused) {
            throw refused;
        }
        return rest.read(buffer, offset, length);
    }

    @Override
    public int available() throws IOException {
        return unread > 0 ? (int) unread : rest.available();
    }

    @Override
    public boolean isFinished() {
        return unread == 0 && rest.isFinished();
    }

    @Override
    public boolean isReady() {
        return unread > 0 || rest.isReady();
    }

    @Override
    public void setReadListener(ReadListener listener) {
        rest.setReadListener(listener);
    }
}
