package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpClientCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.locker.etcd.proto.RangeRequest;
import io.locker.etcd.proto.RangeResponse;
import java.io.EOFException;
import java.net.URI;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to etcd's JSON gateway, for a port or a proxy that offers no gRPC. HTTP/1.1 needs a socket for each call
 * in flight. After a network failure the connection is replaced, so that renewed certificates take effect.
 *
 * <p>Locker uses etcd's JSON gateway only if a port offers no gRPC, because translating each request costs etcd
 * processor time.
 */
final class EtcdGatewayConnection implements EtcdConnection {
    private final URI member;
    private final Supplier<CompletableFuture<Channel>> sockets;
    private final CompletableFuture<Status> established = new CompletableFuture<>();
    private final Deque<Socket> idle = new ConcurrentLinkedDeque<>();
    private final Set<EtcdGatewayResponse<?>> calls = ConcurrentHashMap.newKeySet();
    private volatile boolean retired;

    private EtcdGatewayConnection(URI member, Supplier<CompletableFuture<Channel>> sockets) {
        this.member = member;
        this.sockets = sockets;
    }

    /** Starts to connect, and does not wait. The probe has no key, so etcd refuses it with or without a login. */
    static EtcdGatewayConnection open(URI member, Supplier<CompletableFuture<Channel>> sockets) {
        EtcdGatewayConnection connection = new EtcdGatewayConnection(member, sockets);
        EtcdGatewayResponse<RangeResponse> probe = new EtcdGatewayResponse<>(EtcdMethods.RANGE, response -> {});
        connection.send(connection.encode(EtcdMethods.RANGE, RangeRequest.getDefaultInstance(), ""), probe);
        CompletableFuture<?> _ =
                probe.status().thenAccept(status -> connection.established.complete(judge(probe, status)));
        return connection;
    }

    private static Status judge(EtcdGatewayResponse<?> probe, Status status) {
        if (probe.isFromEtcd()) {
            return Status.OK;
        }
        return probe.isFromOtherServer() ? Status.UNIMPLEMENTED.withDescription(status.getDescription()) : status;
    }

    @Override
    public CompletableFuture<Status> established() {
        return established;
    }

    @Override
    public boolean isUsable() {
        return !retired;
    }

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Status> start(
            MethodDescriptor<Q, R> method, Q request, String token, Consumer<R> responses) {
        EtcdGatewayResponse<R> response = new EtcdGatewayResponse<>(method, responses);
        send(encode(method, request, token), response);
        return response.status();
    }

    private FullHttpRequest encode(MethodDescriptor<?, ?> method, Message message, String token) {
        byte[] body = EtcdJson.write(message).toString().getBytes(UTF_8);
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.POST, EtcdMethods.gatewayPath(method), Unpooled.wrappedBuffer(body));
        request.headers()
                .set("Host", member.getRawAuthority())
                .set("Grpc-Metadata-hasleader", "true")
                .setInt("Content-Length", body.length);
        if (!token.isEmpty()) {
            request.headers().set("Authorization", token.replaceAll("[^!-~]", "?"));
        }
        return request;
    }

    private void send(FullHttpRequest request, EtcdGatewayResponse<?> response) {
        calls.add(response);
        CompletableFuture<?> _ = response.status().whenComplete((s, e) -> calls.remove(response));
        Socket reused = idle.pollFirst();
        CompletableFuture<Socket> socket = reused != null
                ? CompletableFuture.completedFuture(reused)
                : sockets.get().thenApply(Socket::new);
        CompletableFuture<?> _ = socket.thenAccept(open -> open.send(request, response))
                .exceptionally(failure -> {
                    fail(response, failure.getCause() == null ? failure : failure.getCause());
                    return null;
                });
    }

    private void fail(EtcdGatewayResponse<?> response, Throwable cause) {
        if (!response.status().isDone()) {
            retire();
            response.status().complete(Status.UNAVAILABLE.withCause(cause));
        }
    }

    @Override
    public void retire() {
        retired = true;
        for (Socket socket = idle.poll(); socket != null; socket = idle.poll()) {
            socket.close();
        }
    }

    @Override
    public void close() {
        retire();
        calls.forEach(call -> call.status().complete(Status.UNAVAILABLE.withDescription("The connection is closed.")));
    }

    /** One socket, which carries one call at a time. Its state belongs to the I/O thread. */
    private final class Socket extends SimpleChannelInboundHandler<HttpObject> {
        private final Channel channel;
        private @Nullable EtcdGatewayResponse<?> current;
        private boolean keepAlive;

        Socket(Channel channel) {
            this.channel = channel;
            channel.pipeline().addLast(new HttpClientCodec(), this);
        }

        void send(FullHttpRequest request, EtcdGatewayResponse<?> response) {
            channel.eventLoop().execute(() -> {
                if (response.status().isDone()) {
                    close();
                    return;
                }
                current = response;
                var _ = channel.writeAndFlush(request).addListener((ChannelFutureListener) written -> {
                    if (!written.isSuccess()) {
                        fail(response, written.cause());
                    }
                });
                CompletableFuture<?> _ =
                        response.status().whenCompleteAsync((s, e) -> closeIfUnfinished(response), this::onIoThread);
            });
        }

        private void closeIfUnfinished(EtcdGatewayResponse<?> response) {
            if (response.equals(current)) {
                close();
            }
        }

        private void onIoThread(Runnable task) {
            channel.eventLoop().execute(task);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            EtcdGatewayResponse<?> response = current;
            if (response == null) {
                close();
                return;
            }
            if (part.decoderResult().isFailure()) {
                response.endMalformed(part.decoderResult().cause());
                return;
            }
            if (part instanceof HttpResponse head) {
                response.begin(head.status().code());
                keepAlive = HttpUtil.isKeepAlive(head);
            }
            if (part instanceof HttpContent content) {
                byte[] bytes = ByteBufUtil.getBytes(content.content());
                if (part instanceof LastHttpContent) {
                    release();
                }
                response.read(bytes, part instanceof LastHttpContent);
            }
        }

        private void release() {
            current = null;
            if (!keepAlive) {
                close();
                return;
            }
            idle.addFirst(this);
            if (retired) {
                retire();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (current != null) {
                fail(current, cause);
            }
            close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            idle.remove(this);
            if (current != null) {
                fail(current, new EOFException("The server closed the connection."));
            }
        }

        void close() {
            idle.remove(this);
            if (channel.isOpen()) {
                var _ = channel.close();
            }
        }
    }
}
