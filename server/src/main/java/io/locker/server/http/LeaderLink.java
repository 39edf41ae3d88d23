package io.locker.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpObject;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client connection's link to the leader, used on that connection's thread. It closes with the client's connection,
 * so that the leader notices when a waiting client disconnects.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the result of closing is irrelevant
final class LeaderLink {
    /**
     * Below the shortest idle timeout of a node, so that the leader never closes a connection that is about to be used.
     */
    private static final long IDLE_MILLIS = 500;

    private final LeaderConnector connector;
    private final EventLoop loop;
    private String authority = "";
    private @Nullable Future<Channel> connection;
    private @Nullable ScheduledFuture<?> idle;
    private @Nullable Listener listener;

    /** The request that uses the link. */
    interface Listener {
        /** The link is open; the request can be sent. */
        void connected(Channel leader);

        /** The link could not be opened. */
        void notConnected(Throwable why);

        /** A part of the response has arrived. */
        void received(HttpObject part);

        /** The link was open, and has ended. */
        void lost();
    }

    LeaderLink(LeaderConnector connector, EventLoop loop) {
        this.connector = connector;
        this.loop = loop;
    }

    /** Opens the link to {@code host:port}, unless it is open, for one request. */
    void open(String leader, Listener request) {
        cancelIdle();
        Channel present = connection == null ? null : connection.getNow();
        if (present != null && present.isActive() && authority.equals(leader)) {
            listener = request;
            request.connected(present);
            return;
        }
        close();
        listener = request;
        authority = leader;
        Future<Channel> opening = connector.connect(leader, loop);
        connection = opening;
        opening.addListener(opened -> {
            if (!opening.equals(connection)) {
                return;
            }
            if (opened.isSuccess()) {
                opening.getNow().pipeline().addLast(new ResponseReader(opening));
                request.connected(opening.getNow());
            } else {
                request.notConnected(opened.cause());
            }
        });
    }

    /** The response is complete; the next request may use the link if it comes soon. */
    void release() {
        listener = null;
        idle = loop.schedule(this::close, IDLE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Closes the link without notifying the listener. */
    void close() {
        cancelIdle();
        listener = null;
        Future<Channel> ending = connection;
        connection = null;
        if (ending != null && !ending.cancel(false) && ending.isSuccess()) {
            ending.getNow().close();
        }
    }

    private void cancelIdle() {
        if (idle != null) {
            idle.cancel(false);
            idle = null;
        }
    }

    private final class ResponseReader extends SimpleChannelInboundHandler<HttpObject> {
        private final Future<Channel> own;

        ResponseReader(Future<Channel> own) {
            this.own = own;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part.decoderResult().isFailure()) {
                context.close();
            } else if (listener != null && own.equals(connection)) {
                listener.received(part);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (listener != null && own.equals(connection)) {
                listener.lost();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
