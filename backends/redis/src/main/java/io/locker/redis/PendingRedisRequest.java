package io.locker.redis;

import io.lettuce.core.RedisException;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.NestedMultiOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A request in flight, which tracks whether it may have left this process. */
class PendingRedisRequest extends AsyncCommand<byte[], byte[], List<Object>> {
    private final CommandOutput<byte[], byte[], List<Object>> answer;
    private final AtomicReference<Fate> fate = new AtomicReference<>(Fate.QUEUED);

    /** Lettuce's thread and the caller's race to end {@link #QUEUED}; the first one decides. */
    private enum Fate {
        QUEUED,
        WRITTEN,
        WITHHELD
    }

    PendingRedisRequest(RedisRequest request) {
        this(request, new AnyReplyOutput());
    }

    /** Creates a request with another kind of output, such as a reply that arrives as a pub/sub message. */
    PendingRedisRequest(RedisRequest request, CommandOutput<byte[], byte[], List<Object>> answer) {
        super(new Command<>(request.command(), answer, request.arguments()));
        this.answer = answer;
    }

    /** Called by Lettuce only when it writes the request to the socket's buffer. */
    @Override
    public void encode(ByteBuf buffer) {
        if (decide(Fate.WRITTEN) == Fate.WITHHELD) {
            throw new RedisException("The request was abandoned before it was sent.");
        }
        super.encode(buffer);
    }

    /** Prevents the request from ever being sent; returns false if it is too late for that. */
    boolean withhold() {
        return decide(Fate.WITHHELD) == Fate.WITHHELD;
    }

    private Fate decide(Fate wanted) {
        return fate.updateAndGet(present -> present == Fate.QUEUED ? wanted : present);
    }

    /** Returns the server's reply: a byte string, a {@link String}, a {@link Long}, a list of these, or null. */
    @Nullable
    Object said() {
        List<Object> all = answer.get();
        return answer instanceof AnyReplyOutput kind && !kind.isList ? (all.isEmpty() ? null : all.get(0)) : all;
    }

    /** An output that accepts any reply. Lettuce wraps a reply that is not a list in a single-element list. */
    private static final class AnyReplyOutput extends NestedMultiOutput<byte[], byte[]> {
        private boolean isList;

        AnyReplyOutput() {
            super(ByteArrayCodec.INSTANCE);
        }

        @Override
        public void multi(int count) {
            isList = true;
            super.multi(count);
        }
    }
}
