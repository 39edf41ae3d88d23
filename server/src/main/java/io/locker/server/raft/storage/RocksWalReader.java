package io.locker.server.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Reads one of RocksDB's write-ahead log files. Such a file consists of 32 KiB blocks. A record is either one fragment
 * in a block, or first, middle and last fragments in several blocks. Each fragment begins with its checksum, length and
 * type.
 */
final class RocksWalReader {
    private static final int BLOCK = 32 << 10;
    private static final int HEADER = 7;
    private static final int TYPE = 6;
    private static final int MASK = 0xa282ead8;
    private static final int WHOLE = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
    private static final int LAST = 4;

    private final ByteBuffer block = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C checksum = new CRC32C();
    private long size;
    private long sound;
    private boolean begun;
    private boolean damaged;
    private boolean goesOn;

    private RocksWalReader() {}

    /** Reads as much of a file as is needed to locate any damage. */
    static RocksWalReader read(Path file) throws IOException {
        RocksWalReader read = new RocksWalReader();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            read.size = channel.size();
            for (long at = 0; at < read.size && !read.goesOn; at += BLOCK) {
                read.fill(channel, at);
                read.scanBlock(at);
            }
        }
        return read;
    }

    /** Returns the offset up to which all records are intact. */
    long sound() {
        return sound;
    }

    /** Returns the number of bytes after the intact records. */
    long torn() {
        return size - sound;
    }

    /** Returns whether another record begins after a damaged one. */
    boolean goesOn() {
        return goesOn;
    }

    private void fill(FileChannel channel, long at) throws IOException {
        block.clear();
        while (block.hasRemaining() && channel.read(block, at + block.position()) >= 0) {
            // read until the block is full or the file ends
        }
        block.flip();
    }

    private void scanBlock(long at) {
        int position = 0;
        while (block.limit() - position >= HEADER && !goesOn) {
            int length = piece(position);
            if (length > 0) {
                take(block.get(position + TYPE), at + position + length);
                position += length;
            } else {
                // The length may be damaged, so it does not show where the next fragment begins.
                damaged = true;
                position++;
            }
        }
    }

    /** Returns the length of the fragment at this position; 0 if there is none, or it is damaged. */
    private int piece(int position) {
        int type = block.get(position + TYPE);
        int length = HEADER + (block.getShort(position + 4) & 0xffff);
        if (type < WHOLE || type > LAST || length > block.limit() - position) {
            return 0;
        }
        checksum.reset();
        checksum.update(block.array(), position + TYPE, length - TYPE);
        int value = (int) checksum.getValue();
        return Integer.rotateRight(value, 15) + MASK == block.getInt(position) ? length : 0;
    }

    private void take(int type, long end) {
        boolean begins = type == WHOLE || type == FIRST;
        if (begins && (damaged || begun)) {
            goesOn = true;
        } else if (!begins && !begun) {
            damaged = true;
        } else if (!damaged) {
            begun = type == FIRST || type == MIDDLE;
            sound = begun ? sound : end;
        }
    }
}
