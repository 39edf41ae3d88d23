package io.locker.redis;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the connections that servers have accepted and on which they have not sent a byte. Redis behaves like this
 * when only one side speaks TLS, and Lettuce reports only a timeout or a closed connection.
 */
final class SilentConnectionCounter {
    private final Map<SocketAddress, Long> silent = new ConcurrentHashMap<>();

    private final Set<SocketAddress> answering = ConcurrentHashMap.newKeySet();

    /**
     * Returns the count for a server; 0 if it has ever responded, since it then uses the same protocol and is only
     * frozen or down.
     */
    long silentAt(SocketAddress server) {
        return answering.contains(server) ? 0 : silent.getOrDefault(server, 0L);
    }

    /** Watches a channel that is not connected yet. */
    void watch(Channel channel) {
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext context) {
                silent.merge(channel.remoteAddress(), 1L, Long::sum);
                context.fireChannelActive();
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object first) {
                answering.add(channel.remoteAddress());
                context.pipeline().remove(this);
                context.fireChannelRead(first);
            }
        });
    }
}
