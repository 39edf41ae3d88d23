package io.locker.server.raft.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes a large file, and forces it to disk every few megabytes. With a single force at the end, any small concurrent
 * force on the same disk, such as the log's for each entry, would wait for the whole file.
 */
final class PeriodicSyncOutputStream extends OutputStream {
    private static final int STEP = 4 << 20;

    private final FileChannel channel;
    private int unforced;

    PeriodicSyncOutputStream(FileChannel channel) {
        this.channel = channel;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        ByteBuffer left = ByteBuffer.wrap(bytes, from, length);
        while (left.hasRemaining()) {
            unforced += channel.write(left);
        }
        if (unforced >= STEP) {
            channel.force(false);
            unforced = 0;
        }
    }

    /** Forces the remaining bytes to disk. */
    @Override
    public void flush() throws IOException {
        channel.force(true);
        unforced = 0;
    }
}
