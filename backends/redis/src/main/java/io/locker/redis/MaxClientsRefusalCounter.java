package io.locker.redis;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the connections that servers refuse because of {@code maxclients}. Redis sends an error unprompted and closes
 * the connection; if that happens quickly, Lettuce reports only a closed connection.
 */
final class MaxClientsRefusalCounter implements NettyCustomizer {
    private static final byte[] REFUSAL = RedisKeys.bytes("-" + RedisErrors.TOO_MANY_CLIENTS);

    private final Map<SocketAddress, Long> refusals = new ConcurrentHashMap<>();

    long refusalsBy(SocketAddress server) {
        return refusals.getOrDefault(server, 0L);
    }

    @Override
    public void afterChannelInitialized(Channel channel) {
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object first) {
                if (first instanceof ByteBuf bytes && isRefusal(bytes)) {
                    refusals.merge(channel.remoteAddress(), 1L, Long::sum);
                }
                context.pipeline().remove(this);
                context.fireChannelRead(first);
            }
        });
    }

    private static boolean isRefusal(ByteBuf bytes) {
        return bytes.readableBytes() >= REFUSAL.length
                && Arrays.equals(REFUSAL, ByteBufUtil.getBytes(bytes, bytes.readerIndex(), REFUSAL.length));
    }
}
