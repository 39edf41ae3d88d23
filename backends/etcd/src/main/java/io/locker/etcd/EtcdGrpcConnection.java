package io.locker.etcd;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.locker.etcd.proto.RangeRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A connection over gRPC. A connection that has failed is replaced instead of reconnected, so gRPC's back-off delays
 * nothing, and renewed certificates take effect.
 *
 * <p>A request is sent only on an established connection, so a failure to connect has changed nothing.
 */
final class EtcdGrpcConnection implements EtcdConnection {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** Makes a member without a leader refuse a request at once, and end its watches. */
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel channel;
    private final CompletableFuture<Status> established = new CompletableFuture<>();

    private EtcdGrpcConnection(ManagedChannel channel) {
        this.channel = channel;
    }

    /** Starts to connect, and does not wait. */
    static EtcdGrpcConnection open(ManagedChannel channel) {
        EtcdGrpcConnection connection = new EtcdGrpcConnection(channel);
        connection.followState();
        return connection;
    }

    private void followState() {
        ConnectivityState state = channel.getState(true);
        switch (state) {
            case READY -> established.complete(Status.OK);
            case IDLE, CONNECTING -> channel.notifyWhenStateChanged(state, this::followState);
            case TRANSIENT_FAILURE, SHUTDOWN -> {
                // Only a call reveals why a channel failed. This one has no key, so etcd would refuse it too.
                CompletableFuture<?> _ = start(EtcdMethods.RANGE, RangeRequest.getDefaultInstance(), "", r -> {})
                        .thenAccept(established::complete)
                        .thenRun(channel::shutdown);
            }
        }
    }

    @Override
    public CompletableFuture<Status> established() {
        return established;
    }

    @Override
    public boolean isUsable() {
        return !established.isDone() || channel.getState(false) == ConnectivityState.READY;
    }

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Status> start(
            MethodDescriptor<Q, R> method, Q request, String token, Consumer<R> responses) {
        CompletableFuture<Status> closed = new CompletableFuture<>();
        ClientCall<Q, R> call = newDetachedCall(method);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(R response) {
                        responses.accept(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        closed.complete(status);
                    }
                },
                headers(token));
        call.request(Integer.MAX_VALUE);
        call.sendMessage(request);
        if (method.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        CompletableFuture<?> _ = closed.whenComplete((status, cancellation) -> {
            if (cancellation != null) {
                call.cancel("The client cancelled the call.", null);
            }
        });
        return closed;
    }

    /** A caller that serves a gRPC request must not pass its deadline or its cancellation on to a release. */
    private <Q, R> ClientCall<Q, R> newDetachedCall(MethodDescriptor<Q, R> method) {
        Context callers = Context.ROOT.attach();
        try {
            return channel.newCall(method, CallOptions.DEFAULT);
        } finally {
            Context.ROOT.detach(callers);
        }
    }

    private static Metadata headers(String token) {
        Metadata headers = new Metadata();
        headers.put(HAS_LEADER, "true");
        if (!token.isEmpty()) {
            headers.put(TOKEN, token);
        }
        return headers;
    }

    @Override
    public void retire() {
        channel.shutdown();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
