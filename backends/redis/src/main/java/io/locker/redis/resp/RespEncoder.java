package io.locker.redis.resp;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Collects requests in the format of RESP, the Redis protocol, so that one write can send them all. */
final class RespEncoder {
    private static final int USUAL_SIZE = 16 << 10;

    /** A type, up to ten digits, and a line break. */
    private static final int MAX_HEADER = 13;

    private byte[] bytes = new byte[USUAL_SIZE];
    private int size;

    /** The bytes that have not been written yet. */
    private ByteBuffer unwritten = ByteBuffer.wrap(bytes, 0, 0);

    /** Appends a request, as an array of bulk strings. */
    void append(RedisRequest request) {
        if (!unwritten.hasRemaining()) {
            size = 0;
            unwritten.position(0);
        }
        List<byte[]> parts = request.parts();
        reserve(MAX_HEADER);
        header('*', parts.size());
        for (int at = 0; at < parts.size(); at++) {
            byte[] part = parts.get(at);
            reserve(MAX_HEADER + part.length + 2);
            header('$', part.length);
            System.arraycopy(part, 0, bytes, size, part.length);
            size += part.length;
            endLine();
        }
        unwritten.limit(size);
    }

    /** Returns the bytes to write. The caller advances the position as it writes them. */
    ByteBuffer unwritten() {
        return unwritten;
    }

    /** Gives up the memory that large requests have taken, if they have been written. */
    void trim() {
        if (bytes.length > USUAL_SIZE && !unwritten.hasRemaining()) {
            bytes = new byte[USUAL_SIZE];
            unwritten = ByteBuffer.wrap(bytes, 0, 0);
        }
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), size + size / 2));
            unwritten = ByteBuffer.wrap(bytes).position(unwritten.position());
        }
    }

    private void header(char type, int number) {
        bytes[size] = (byte) type;
        size += 2;
        for (int rest = number; rest >= 10; rest /= 10) {
            size++;
        }
        int at = size;
        int rest = number;
        do {
            bytes[--at] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
        endLine();
    }

    private void endLine() {
        bytes[size++] = '\r';
        bytes[size++] = '\n';
    }
}
