package io.locker.server.grpc;

import io.locker.wire.proto.Proto;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that wait to be sent to a client. Not thread-safe. */
final class SendBuffer {
    /** The size above which frames are split where possible, so that other messages are not delayed for long. */
    private static final int FRAME_BYTES = 1 << 20;

    private final Deque<Proto.Word> messages = new ArrayDeque<>();
    private long bytes;
    private long pong;

    void add(List<Proto.Word> more) {
        for (Proto.Word message : more) {
            messages.add(message);
            bytes += message.getSerializedSize();
        }
    }

    void pong(long number) {
        pong = number;
    }

    long bytes() {
        return bytes;
    }

    void clear() {
        messages.clear();
        bytes = 0;
        pong = 0;
    }

    /** Returns the next frame, or null if the buffer is empty. */
    Proto.@Nullable Words next() {
        if (messages.isEmpty() && pong == 0) {
            return null;
        }
        Proto.Words.Builder frame = Proto.Words.newBuilder().setPong(pong);
        pong = 0;
        int size = 0;
        for (Proto.Word message = messages.peek(); message != null; message = messages.peek()) {
            int more = message.getSerializedSize();
            if (size > 0 && size + more > FRAME_BYTES) {
                break;
            }
            frame.addWords(message);
            messages.remove();
            size += more;
        }
        bytes -= size;
        return frame.build();
    }
}
