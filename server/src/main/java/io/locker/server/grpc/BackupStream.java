package io.locker.server.grpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.locker.wire.proto.Proto;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/** Streams a back-up to a client, with flow control. */
final class BackupStream {
    private final ServerCallStreamObserver<Proto.BackUpPart> client;
    private final ReentrantLock mutex = new ReentrantLock();

    @GuardedBy("mutex")
    private Iterator<byte[]> remaining = List.<byte[]>of().iterator();

    private final CompletableFuture<Void> sent = new CompletableFuture<>();

    @GuardedBy("mutex")
    private boolean begun;

    @GuardedBy("mutex")
    private boolean over;

    /** Must be called on the thread that starts the gRPC call. */
    BackupStream(ServerCallStreamObserver<Proto.BackUpPart> client) {
        this.client = client;
        client.setOnReadyHandler(this::send);
        client.setOnCancelHandler(() -> {
            sent.completeExceptionally(new IOException("The client disconnected before the back-up was sent."));
            drop();
        });
    }

    /** Completes when the last part is sent, or fails. A lock may be held then, so continue on another thread. */
    CompletableFuture<Void> sent() {
        return sent;
    }

    /** Starts sending the given chunks. */
    void begin(List<byte[]> chunks) {
        mutex.lock();
        try {
            remaining = over ? remaining : chunks.iterator();
            begun = true;
            sendGuarded();
        } finally {
            mutex.unlock();
        }
    }

    private void send() {
        mutex.lock();
        try {
            sendGuarded();
        } finally {
            mutex.unlock();
        }
    }

    @GuardedBy("mutex")
    private void sendGuarded() {
        while (begun && !over && client.isReady()) {
            if (!remaining.hasNext()) {
                over = true;
                client.onCompleted();
                sent.complete(null);
                return;
            }
            client.onNext(Proto.BackUpPart.newBuilder()
                    .setBytes(UnsafeByteOperations.unsafeWrap(remaining.next()))
                    .build());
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
            remaining = List.<byte[]>of().iterator();
        } finally {
            mutex.unlock();
        }
    }
}
