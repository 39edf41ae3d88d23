package io.locker.redis.resp;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the replies of version 2 of RESP, the Redis protocol, from bytes that arrive in arbitrary pieces.
 *
 * <p>Memory grows with the bytes that have arrived, not with the sizes that they announce. After an exception, the
 * decoder is unusable.
 */
final class RespDecoder {
    /** The maximum length of a status, an error or a number, including its type and line break. */
    static final int MAX_LINE = 8 << 10;

    static final int MAX_DEPTH = 8;

    /** The maximum number of array elements in one reply, at all depths together. */
    static final int MAX_ELEMENTS = 1 << 22;

    /** The maximum number of bytes in all strings of one reply. */
    static final int MAX_STRING_BYTES = 512 << 20;

    private final byte[] bytes = new byte[2 * MAX_LINE];
    private final ByteBuffer input = ByteBuffer.wrap(bytes, 0, 0);
    private final Deque<OpenArray> arrays = new ArrayDeque<>();
    private int elements;
    private int stringBytes;

    /** The first error in the current reply, which stands for the whole reply. */
    private @Nullable RedisErrorReplyException error;

    /** The bulk string that is being read. */
    private byte @Nullable [] bulk;

    private int bulkLength;
    private int bulkRead;
    private @Nullable RedisReply complete;

    private record OpenArray(int length, List<@Nullable Object> values) {}

    /**
     * Returns the bytes that have not been decoded yet. Once {@link #decode} has returned null, the caller can compact
     * the buffer, add at least {@link #MAX_LINE} bytes, and flip it.
     */
    ByteBuffer input() {
        return input;
    }

    /**
     * Consumes input up to the end of the next reply, and returns it; null if more input is needed.
     *
     * @throws ProtocolException if the input is not RESP, or exceeds a limit
     */
    @Nullable
    RedisReply decode() throws ProtocolException {
        boolean progress = true;
        while (progress && complete == null) {
            progress = bulk == null ? readLine() : readBulk(bulk);
        }
        RedisReply reply = complete;
        complete = null;
        return reply;
    }

    private boolean readLine() throws ProtocolException {
        int start = input.position();
        int limit = Math.min(input.limit(), start + MAX_LINE);
        if (start == limit) {
            return false;
        }
        byte type = bytes[start];
        if (type != '$' && type != ':' && type != '*' && type != '+' && type != '-') {
            throw new ProtocolException("The response is not in the Redis protocol. firstByte=" + (type & 0xff));
        }
        int end = start + 1;
        while (end + 1 < limit && (bytes[end] != '\r' || bytes[end + 1] != '\n')) {
            end++;
        }
        if (end + 1 >= limit) {
            if (limit - start == MAX_LINE) {
                throw exceeded("bytes in a line", MAX_LINE);
            }
            return false;
        }
        input.position(end + 2);
        switch (type) {
            case '$' -> beginBulk(number(start + 1, end));
            case ':' -> add(number(start + 1, end));
            case '*' -> beginArray(number(start + 1, end));
            default -> addText(type == '-', start + 1, end);
        }
        return true;
    }

    private long number(int start, int end) throws ProtocolException {
        boolean negative = bytes[start] == '-';
        int first = negative || bytes[start] == '+' ? start + 1 : start;
        // The digits are subtracted, because the smallest long has no positive counterpart.
        long negated = 0;
        for (int at = first; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9 || negated < (Long.MIN_VALUE + digit) / 10) {
                throw invalidNumber();
            }
            negated = negated * 10 - digit;
        }
        if (first == end || (!negative && negated == Long.MIN_VALUE)) {
            throw invalidNumber();
        }
        return negative ? negated : -negated;
    }

    private void addText(boolean isError, int start, int end) throws ProtocolException {
        countStringBytes(end - start);
        String text = new String(bytes, start, end - start, StandardCharsets.UTF_8);
        if (isError && error == null) {
            error = new RedisErrorReplyException(text);
        }
        add(text);
    }

    private void beginBulk(long length) throws ProtocolException {
        if (isNull(length)) {
            add(null);
            return;
        }
        countStringBytes(length);
        bulkLength = (int) length;
        bulkRead = 0;
        bulk = new byte[Math.min(bulkLength, input.remaining())];
    }

    private boolean readBulk(byte[] begun) throws ProtocolException {
        int count = Math.min(bulkLength - bulkRead, input.remaining());
        byte[] string = bulkRead + count <= begun.length
                ? begun
                : Arrays.copyOf(begun, Math.min(bulkLength, 2 * (bulkRead + count)));
        System.arraycopy(bytes, input.position(), string, bulkRead, count);
        bulkRead += count;
        int end = input.position() + count;
        if (input.limit() - end < 2) {
            input.position(end);
            bulk = string;
            return false;
        }
        if (bytes[end] != '\r' || bytes[end + 1] != '\n') {
            throw new ProtocolException("A string in the response is longer than announced. length=" + bulkLength);
        }
        input.position(end + 2);
        bulk = null;
        add(string);
        return true;
    }

    private void beginArray(long length) throws ProtocolException {
        if (isNull(length) || length == 0) {
            add(length == 0 ? List.of() : null);
            return;
        }
        if (length > MAX_ELEMENTS - elements) {
            throw exceeded("array elements", MAX_ELEMENTS);
        }
        if (arrays.size() == MAX_DEPTH) {
            throw exceeded("nested arrays", MAX_DEPTH);
        }
        elements += (int) length;
        arrays.push(new OpenArray((int) length, new ArrayList<>()));
    }

    /** Adds a value to the innermost array, and ends each array and the reply if that completes them. */
    private void add(@Nullable Object value) {
        Object finished = value;
        for (OpenArray array = arrays.peek(); array != null; array = arrays.peek()) {
            array.values.add(finished);
            if (array.values.size() < array.length) {
                return;
            }
            finished = arrays.pop().values;
        }
        complete = new RedisReply(error == null ? finished : error);
        error = null;
        elements = 0;
        stringBytes = 0;
    }

    private void countStringBytes(long length) throws ProtocolException {
        if (length > MAX_STRING_BYTES - stringBytes) {
            throw exceeded("bytes in strings", MAX_STRING_BYTES);
        }
        stringBytes += (int) length;
    }

    private static boolean isNull(long length) throws ProtocolException {
        if (length < -1) {
            throw invalidNumber();
        }
        return length == -1;
    }

    private static ProtocolException invalidNumber() {
        return new ProtocolException("The response contains an invalid number.");
    }

    private static ProtocolException exceeded(String what, int limit) {
        return new ProtocolException("The response exceeds a limit of the client. limit=" + limit + " of=" + what);
    }
}
