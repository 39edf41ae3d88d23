package io.locker.redis.transport;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.concurrent.TimeUnit;

/**
 * A TCP connection: a non-blocking channel with a selector of its own. A blocking channel or a socket would not do,
 * because its writes have no timeout and an interrupt can close it.
 */
public final class TcpTransport implements Transport {
    /** The JDK copies each write to a native buffer of the same size, which it then caches for the calling thread. */
    private static final int MAX_WRITE = 64 << 10;

    private final SocketChannel channel;
    private final Selector selector;
    private final SelectionKey key;
    private boolean writeIsUnfinished;
    private volatile boolean hasReceived;

    private TcpTransport(SocketChannel channel, Selector selector) throws IOException {
        this.channel = channel;
        this.selector = selector;
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        key = channel.register(selector, 0);
    }

    /** Returns a transport that is not connected yet. */
    public static TcpTransport open() throws IOException {
        SocketChannel channel = SocketChannel.open();
        Selector selector = null;
        try {
            selector = Selector.open();
            return new TcpTransport(channel, selector);
        } catch (IOException e) {
            closeQuietly(channel);
            if (selector != null) {
                closeQuietly(selector);
            }
            throw e;
        }
    }

    /** Starts or continues to connect, and waits for at most the given time. Returns whether it has succeeded. */
    public boolean connect(InetSocketAddress server, long nanos) throws IOException {
        try {
            if (!channel.isConnectionPending() && channel.connect(server)) {
                return true;
            }
        } catch (UnsupportedAddressTypeException e) {
            throw new IOException("IPv6 is not available in this JVM.");
        }
        select(SelectionKey.OP_CONNECT, nanos);
        return channel.finishConnect();
    }

    /** Returns whether the server has sent at least one byte. */
    public boolean hasReceived() {
        return hasReceived;
    }

    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public boolean write(ByteBuffer source) throws IOException {
        int end = source.limit();
        writeIsUnfinished = false;
        while (source.hasRemaining() && !writeIsUnfinished) {
            source.limit(source.position() + Math.min(source.remaining(), MAX_WRITE));
            channel.write(source);
            writeIsUnfinished = source.hasRemaining();
            source.limit(end);
        }
        return !writeIsUnfinished;
    }

    @Override
    public boolean read(ByteBuffer target) throws IOException {
        int count = channel.read(target);
        if (count < 0) {
            throw new EOFException("The server closed the connection.");
        }
        if (count > 0 && !hasReceived) {
            hasReceived = true;
        }
        return count > 0;
    }

    @Override
    public boolean await(long nanos) throws IOException {
        return select(writeIsUnfinished ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ, nanos);
    }

    private boolean select(int operations, long nanos) throws IOException {
        // A selector does not wait while the interrupt status is set.
        boolean interrupted = Thread.interrupted();
        try {
            key.interestOps(operations);
            // With an action, the selector does not maintain a set of selected keys.
            int ready = nanos <= 0
                    ? selector.selectNow(same -> {})
                    : selector.select(same -> {}, TimeUnit.NANOSECONDS.toMillis(nanos - 1) + 1);
            return ready > 0;
        } catch (ClosedSelectorException | CancelledKeyException e) {
            throw new ClosedChannelException();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void wakeUp() {
        selector.wakeup();
    }

    @Override
    public void close() {
        closeQuietly(channel);
        // The socket of a registered channel stays open until its selector lets go of it.
        closeQuietly(selector);
    }

    private static void closeQuietly(Closeable resource) {
        try {
            resource.close();
        } catch (IOException e) {
            // The descriptor is released all the same, and no request depends on it any longer.
        }
    }
}
