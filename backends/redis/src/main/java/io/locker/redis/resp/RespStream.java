package io.locker.redis.resp;

import io.locker.redis.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Requests and replies on a {@link Transport}, whose rules for threads and blocking apply here too. */
public final class RespStream implements AutoCloseable {
    private final Transport transport;
    private final RespEncoder encoder = new RespEncoder();
    private final RespDecoder decoder = new RespDecoder();

    public RespStream(Transport transport) {
        this.transport = transport;
    }

    /** Adds a request to those that {@link #flush} writes. */
    public void append(RedisRequest request) {
        encoder.append(request);
    }

    /** Returns whether all appended requests have been handed to the transport. */
    public boolean isFlushed() {
        return !encoder.unwritten().hasRemaining();
    }

    /** Writes as much as possible. Must be called before each {@link #receive} that waits. */
    public void flush() throws IOException {
        if (transport.write(encoder.unwritten())) {
            encoder.trim();
        }
    }

    /**
     * Waits like {@link Transport#await}, reads once, and returns whether any bytes have arrived. Must be called only
     * after {@link #next} has returned null.
     */
    public boolean receive(long nanos) throws IOException {
        if (!transport.await(nanos)) {
            return false;
        }
        ByteBuffer input = decoder.input();
        boolean arrived = transport.read(input.compact());
        input.flip();
        return arrived;
    }

    /** Returns the next reply that has been received completely; null if there is none. */
    public @Nullable RedisReply next() throws IOException {
        return decoder.decode();
    }

    public void wakeUp() {
        transport.wakeUp();
    }

    @Override
    public void close() {
        transport.close();
    }
}
