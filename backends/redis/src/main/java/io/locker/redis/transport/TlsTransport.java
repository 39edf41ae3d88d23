package io.locker.redis.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * TLS over another transport. The handshake is part of the first write, which sends none of the caller's bytes until
 * the engine has accepted the server.
 *
 * <p>TLS is an {@code SSLEngine}, which is also what Lettuce's {@code SslOptions} can provide.
 */
public final class TlsTransport implements Transport {
    /** The content types of TLS records, one of which is a server's first byte. */
    private static final int FIRST_RECORD_TYPE = 20;

    private static final int LAST_RECORD_TYPE = 23;

    private final Transport network;
    private final SSLEngine engine;

    /** Keeps {@link #close} away from an engine that is in use. It is never held during a wait. */
    private final ReentrantLock mutex = new ReentrantLock();

    // Between calls, the remaining bytes of each buffer are its content.
    @GuardedBy("mutex")
    private ByteBuffer encrypted;

    private ByteBuffer received;
    private ByteBuffer decrypted;

    @GuardedBy("mutex")
    private boolean speaksTls;

    /** Whether the engine cannot use the received bytes until more arrive, or until it has written its own. */
    private boolean stalled;

    /** The engine's delegated tasks. The engine is not called until {@link #await} has seen them end. */
    private volatile @Nullable CompletableFuture<Void> tasks;

    /** Thrown if the server's first bytes are not a TLS record. */
    public static final class NotTlsException extends SSLException {
        private static final long serialVersionUID = 1L;

        NotTlsException() {
            super("The response is not a TLS record.");
        }
    }

    public TlsTransport(Transport network, SSLEngine engine) {
        this.network = network;
        this.engine = engine;
        encrypted = ByteBuffer.allocate(packetSize()).flip();
        received = ByteBuffer.allocate(packetSize()).flip();
        decrypted = ByteBuffer.allocate(packetSize()).flip();
    }

    private int packetSize() {
        return engine.getSession().getPacketBufferSize();
    }

    @Override
    public boolean write(ByteBuffer source) throws IOException {
        mutex.lock();
        try {
            while (network.write(encrypted) && tasks == null) {
                if (!source.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
                    return true;
                }
                if (!encrypt(source)) {
                    break;
                }
            }
            return false;
        } finally {
            mutex.unlock();
        }
    }

    /** Fills the empty buffer of encrypted bytes, and returns whether the engine has made progress. */
    @GuardedBy("mutex")
    private boolean encrypt(ByteBuffer source) throws SSLException {
        SSLEngineResult result = engine.wrap(source, encrypted.clear());
        encrypted.flip();
        stalled &= result.bytesProduced() == 0;
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            encrypted = enlarged(encrypted);
            return true;
        }
        if (result.getStatus() == SSLEngineResult.Status.CLOSED && !encrypted.hasRemaining()) {
            throw new SSLException("The TLS connection is closed.");
        }
        startTasks(result);
        return result.bytesProduced() > 0 || result.bytesConsumed() > 0;
    }

    @Override
    public boolean read(ByteBuffer target) throws IOException {
        mutex.lock();
        try {
            while (!decrypted.hasRemaining()) {
                if (tasks != null || !(canDecrypt() || receive())) {
                    return false;
                }
                decrypt();
            }
            int count = Math.min(decrypted.remaining(), target.remaining());
            target.put(decrypted.array(), decrypted.position(), count);
            decrypted.position(decrypted.position() + count);
            return true;
        } finally {
            mutex.unlock();
        }
    }

    private boolean canDecrypt() {
        return received.hasRemaining() && !stalled;
    }

    @GuardedBy("mutex")
    private boolean receive() throws IOException {
        boolean arrived = network.read(received.compact());
        received.flip();
        if (arrived && !speaksTls) {
            if (received.get(0) < FIRST_RECORD_TYPE || received.get(0) > LAST_RECORD_TYPE) {
                throw new NotTlsException();
            }
            speaksTls = true;
        }
        return arrived;
    }

    private void decrypt() throws IOException {
        SSLEngineResult result = engine.unwrap(received, decrypted.clear());
        decrypted.flip();
        stalled = false;
        switch (result.getStatus()) {
            case BUFFER_OVERFLOW -> decrypted = enlarged(decrypted);
            case BUFFER_UNDERFLOW -> {
                stalled = true;
                if (received.remaining() == received.capacity()) {
                    received = enlarged(received);
                }
            }
            case CLOSED -> {
                if (!decrypted.hasRemaining()) {
                    throw new EOFException("The server closed the connection.");
                }
            }
            case OK -> {
                startTasks(result);
                stalled = result.bytesConsumed() == 0 && result.bytesProduced() == 0 && tasks == null;
            }
        }
    }

    /** The engine raises its sizes if the server sends unusually large records. */
    private ByteBuffer enlarged(ByteBuffer buffer) throws SSLException {
        int size = Math.max(packetSize(), engine.getSession().getApplicationBufferSize());
        if (size <= buffer.capacity()) {
            throw new SSLException("A TLS record is too large. limit=" + size);
        }
        return ByteBuffer.allocate(size).put(buffer).flip();
    }

    /** The tasks get a thread of their own, because checking a certificate may block beyond the caller's deadline. */
    private void startTasks(SSLEngineResult result) {
        if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            tasks = CompletableFuture.runAsync(this::runTasks, work -> DaemonThreads.start("locker-redis-tls", work));
        }
    }

    private void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    @Override
    public boolean await(long nanos) throws IOException {
        CompletableFuture<Void> running = tasks;
        if (running == null) {
            return decrypted.hasRemaining() || canDecrypt() || network.await(nanos);
        }
        TimeSource time = TimeSource.system();
        if (time.await(time.nanos() + nanos, running)) {
            running.join();
            tasks = null;
        }
        return false;
    }

    @Override
    public void wakeUp() {
        network.wakeUp();
    }

    @Override
    public void close() {
        if (mutex.tryLock()) {
            try {
                sendClosingAlert();
            } catch (IOException | RuntimeException e) {
                // The alert is a courtesy, and the engine or the connection may already have failed.
            } finally {
                mutex.unlock();
            }
        }
        network.close();
    }

    @GuardedBy("mutex")
    private void sendClosingAlert() throws IOException {
        if (tasks == null && !encrypted.hasRemaining()) {
            engine.closeOutbound();
            ByteBuffer alert = ByteBuffer.allocate(packetSize());
            engine.wrap(ByteBuffer.allocate(0), alert);
            network.write(alert.flip());
        }
    }
}
