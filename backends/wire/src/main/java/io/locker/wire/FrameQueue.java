package io.locker.wire;

import com.google.protobuf.MessageLite;
import io.locker.wire.proto.Proto;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait to be sent on a stream, and the number of a ping or a pong. Not thread-safe.
 *
 * @param <M> a message
 * @param <F> a frame of messages
 */
public final class FrameQueue<M extends MessageLite, F> {
    /** The size above which frames are split where possible, so that other messages are not delayed for long. */
    private static final int FRAME_BYTES = 1 << 20;

    private final BiFunction<List<M>, Long, F> framer;
    private final Deque<M> messages = new ArrayDeque<>();
    private long bytes;
    private long probe;

    private FrameQueue(BiFunction<List<M>, Long, F> framer) {
        this.framer = framer;
    }

    public static FrameQueue<Proto.Call, Proto.Calls> ofClient() {
        return new FrameQueue<>((calls, ping) ->
                Proto.Calls.newBuilder().setPing(ping).addAllCalls(calls).build());
    }

    public static FrameQueue<Proto.Word, Proto.Words> ofServer() {
        return new FrameQueue<>((words, pong) ->
                Proto.Words.newBuilder().setPong(pong).addAllWords(words).build());
    }

    public void add(List<M> more) {
        for (M message : more) {
            messages.add(message);
            bytes += message.getSerializedSize();
        }
    }

    /** Sets the ping or the pong of the next frame. */
    public void probe(long number) {
        probe = number;
    }

    public long bytes() {
        return bytes;
    }

    public void clear() {
        messages.clear();
        bytes = 0;
        probe = 0;
    }

    /** Returns as many messages as fit into one frame; null if there is nothing to send. */
    public @Nullable F next() {
        if (messages.isEmpty() && probe == 0) {
            return null;
        }
        List<M> taken = new ArrayList<>();
        int size = 0;
        while (!messages.isEmpty() && (size == 0 || size + messages.element().getSerializedSize() <= FRAME_BYTES)) {
            size += messages.element().getSerializedSize();
            taken.add(messages.remove());
        }
        F frame = framer.apply(taken, probe);
        bytes -= size;
        probe = 0;
        return frame;
    }
}
