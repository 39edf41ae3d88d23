package io.locker.redis.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A stream of bytes to a server and back, on which only {@link #await} blocks. An interrupt does not close it, and the
 * interrupt status is preserved. One thread at a time may use it; any thread may call {@link #wakeUp} and
 * {@link #close}.
 */
public interface Transport extends AutoCloseable {

    /**
     * Writes as much as possible. Must be called before each {@link #await}, even with an empty buffer, because a
     * transport may have bytes of its own to write.
     *
     * @return whether nothing is left to write
     */
    boolean write(ByteBuffer source) throws IOException;

    /**
     * Reads bytes that have already arrived, and returns whether there were any.
     *
     * @throws java.io.EOFException if the server has closed the connection
     */
    boolean read(ByteBuffer target) throws IOException;

    /**
     * Waits until a read or an unfinished write can make progress. May return early.
     *
     * @param nanos the maximum time on the system's clock; with zero or less, this method does not block
     * @return false if a read would find nothing
     */
    boolean await(long nanos) throws IOException;

    /** Ends the current wait or, if there is none, the next one. */
    void wakeUp();

    /** Closes the connection without waiting for the server. A thread that is using it gets an IOException. */
    @Override
    void close();
}
