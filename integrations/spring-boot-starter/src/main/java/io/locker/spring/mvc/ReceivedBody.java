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
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StreamUtils;

/**
 * Receives a body, and replays it: from a file if it is long, then from memory, and then a failure of the transfer.
 *
 * <p>If long bodies stayed in memory, waiting requests could fill the heap. If they arrived under the lock, a slow
 * client would delay all others.
 */
final class ReceivedBody extends ServletInputStream {
    private static final int MAX_IN_MEMORY = 16 << 20;
    private static final long MAX_IN_FILE = 1L << 30;

    /** A channel copies each transfer into native memory, which its thread keeps. */
    private static final int MAX_TRANSFER = 1 << 16;

    final ServletInputStream rest;
    boolean touched;

    private final ByteArrayInputStream memory;
    private @Nullable FileChannel file;
    private long fileLength;
    private long filePosition;
    private @Nullable Exception failure;

    ReceivedBody(ServletInputStream stream, MethodWarnings warnings) {
        rest = stream;
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try {
            while (StreamUtils.copyRange(stream, received, 0, MAX_IN_MEMORY - 1) == MAX_IN_MEMORY
                    && moveToFile(received.toByteArray(), warnings)) {
                received.reset();
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
        memory = new ByteArrayInputStream(received.toByteArray());
    }

    private boolean moveToFile(byte[] bytes, MethodWarnings warnings) {
        try {
            if (fileLength >= MAX_IN_FILE) {
                throw new IOException("The body is longer than 1 GiB.");
            }
            if (file == null) {
                file = FileChannel.open(Files.createTempFile("locker-body", null), READ, WRITE, DELETE_ON_CLOSE);
            }
            for (int at = 0; at < bytes.length; ) {
                at += file.write(ByteBuffer.wrap(bytes, at, Math.min(MAX_TRANSFER, bytes.length - at)));
            }
            fileLength += bytes.length;
            return true;
        } catch (IOException e) {
            warnings.warn(
                    "The end of a long body arrives under the lock of its handler, so a slow client can hold that"
                            + " lock. Set maxHold, or timing = AFTER_BINDING.",
                    "why=" + e);
            return false;
        }
    }

    void deleteFile() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private long unread() {
        return fileLength - filePosition + memory.available();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 1 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        touched = true;
        if (file != null && filePosition < fileLength) {
            int wanted = (int) Math.min(Math.min(length, MAX_TRANSFER), fileLength - filePosition);
            int count = file.read(ByteBuffer.wrap(buffer, offset, wanted), filePosition);
            filePosition += count;
            return count;
        }
        if (memory.available() > 0) {
            return memory.read(buffer, offset, length);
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
        return unread() > 0 ? (int) unread() : rest.available();
    }

    @Override
    public boolean isFinished() {
        return unread() == 0 && rest.isFinished();
    }

    @Override
    public boolean isReady() {
        return unread() > 0 || rest.isReady();
    }

    @Override
    public void setReadListener(ReadListener listener) {
        rest.setReadListener(listener);
    }
}
