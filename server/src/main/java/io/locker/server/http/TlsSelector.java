package io.locker.server.http;

import io.locker.server.tls.PlainTextAnswer;
import io.locker.server.tls.ReloadingTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Begins TLS on a connection to the HTTP port. A follower that forwards requests sends {@link #NODE_MARK} first, and
 * then both sides use their certificates for nodes. Everybody else gets the certificate for clients, or the
 * {@link PlainTextAnswer}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a refused connection is closed in any case
final class TlsSelector extends ByteToMessageDecoder {
    /** No TLS record and no HTTP request begins with this byte. */
    static final byte NODE_MARK = 1;

    private static final String NODE_TLS = "node-tls";

    private final ReloadingTls clients;
    private final Optional<ReloadingTls> nodes;
    private boolean refused;

    TlsSelector(ReloadingTls clients, Optional<ReloadingTls> nodes) {
        this.clients = clients;
        this.nodes = nodes;
    }

    /** Returns whether the connection uses the certificates for nodes. */
    static boolean isOfNode(Channel channel) {
        return channel.pipeline().get(NODE_TLS) != null;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= PlainTextAnswer.FIRST_BYTES) {
            select(context, in);
        }
    }

    private void select(ChannelHandlerContext context, ByteBuf in) {
        Optional<byte[]> answer = PlainTextAnswer.to(
                in.toString(in.readerIndex(), PlainTextAnswer.FIRST_BYTES, StandardCharsets.ISO_8859_1));
        if (answer.isPresent()) {
            refused = true;
            in.skipBytes(in.readableBytes());
            context.writeAndFlush(Unpooled.wrappedBuffer(answer.get()));
            context.executor().schedule(() -> context.close(), PlainTextAnswer.LINGER_MILLIS, TimeUnit.MILLISECONDS);
        } else if (in.getByte(in.readerIndex()) == NODE_MARK && nodes.isPresent()) {
            in.skipBytes(1);
            context.pipeline()
                    .replace(this, NODE_TLS, new SslHandler(nodes.get().serverEngine()));
        } else {
            context.pipeline().replace(this, "client-tls", new SslHandler(clients.serverEngine()));
        }
    }
}
