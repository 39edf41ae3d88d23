package io.locker.etcd;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A connection to one member, shared by all threads. It repeats no request. */
interface EtcdConnection {
    /** The limit for one response. */
    int MAX_RESPONSE_BYTES = 64 << 20;

    /** Completes with OK once the member has shown that it speaks the protocol, or with the reason why it has not. */
    CompletableFuture<Status> established();

    /** Returns whether the connection is open or still being made. */
    boolean isUsable();

    /**
     * Sends one request.
     *
     * @param token empty without a login
     * @param responses runs on the I/O thread, and must not block
     * @return the final status; cancelling this future cancels the call
     */
    <Q extends Message, R extends Message> CompletableFuture<Status> start(
            MethodDescriptor<Q, R> method, Q request, String token, Consumer<R> responses);

    /** Closes the connection as soon as its calls have ended. */
    void retire();

    /** Closes the connection, and fails its calls. */
    void close();
}
