package io.locker.server.grpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.engine.Backup;
import io.locker.wire.proto.Proto;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Streams a back-up to a client. A thread of its own encodes the back-up only as fast as the client takes it. */
final class BackupStream {
    private final ServerCallStreamObserver<Proto.BackUpPart> client;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition changed = mutex.newCondition();
    private final CompletableFuture<Void> sent = new CompletableFuture<>();

    @GuardedBy("mutex")
    private boolean over;

    /** Must be called on the thread that starts the gRPC call. */
    BackupStream(ServerCallStreamObserver<Proto.BackUpPart> client) {
        this.client = client;
        client.setOnReadyHandler(this::wake);
        client.setOnCancelHandler(() -> {
            sent.completeExceptionally(new IOException("The client disconnected before the back-up was sent."));
            drop();
        });
    }

    /** Completes when the last part is sent, or fails. A lock may be held then, so continue on another thread. */
    CompletableFuture<Void> sent() {
        return sent;
    }

    /** Starts sending. */
    void begin(Backup backup) {
        DaemonThreads.start("locker-backup", () -> {
            try {
                backup.writeTo(new Parts());
                complete();
            } catch (IOException | RuntimeException e) {
                fail(GrpcErrors.broken());
            }
        });
    }

    /** Sends each write as one part, once the client is ready for it. */
    private final class Parts extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            mutex.lock();
            try {
                while (!over && !client.isReady()) {
                    changed.awaitUninterruptibly();
                }
                if (over) {
                    throw new IOException("The stream of the back-up has ended.");
                }
                client.onNext(Proto.BackUpPart.newBuilder()
                        .setBytes(ByteString.copyFrom(bytes, from, length))
                        .build());
            } finally {
                mutex.unlock();
            }
        }
    }

    private void complete() {
        mutex.lock();
        try {
            if (!over) {
                over = true;
                client.onCompleted();
                sent.complete(null);
            }
        } finally {
            mutex.unlock();
        }
    }

    private void wake() {
        mutex.lock();
        try {
            changed.signalAll();
        } finally {
            mutex.unlock();
        }
    }

    /** Fails the stream, unless it has already ended. */
    void fail(StatusRuntimeException why) {
        mutex.lock();
        try {
            if (!over) {
                sent.completeExceptionally(why);
                drop();
                client.onError(why);
            }
        } finally {
            mutex.unlock();
        }
    }

    /** Aborts this stream in favour of a newer request, because two back-ups would need twice the memory. */
    void giveWay() {
        fail(Status.ABORTED
                .withDescription("A newer back-up request replaced this one.")
                .asRuntimeException());
    }

    private void drop() {
        mutex.lock();
        try {
            over = true;
            changed.signalAll();
        } finally {
            mutex.unlock();
        }
    }
}
