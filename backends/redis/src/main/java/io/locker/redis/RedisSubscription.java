package io.locker.redis;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.pubsub.api.async.RedisPubSubAsyncCommands;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One pub/sub connection. Lettuce's thread only queues the messages, in order, until a consumer takes them. */
final class RedisSubscription implements AutoCloseable {
    /** If a slow consumer lets more messages than this accumulate, the connection is closed and a gap is reported. */
    private static final int MOST_WAITING = 100_000;

    private final RedisConnection wire;
    private final RedisServerInfo server;
    private final RedisPubSubAsyncCommands<byte[], byte[]> commands;
    private final BlockingQueue<PublishedMessage> waiting = new LinkedBlockingQueue<>(MOST_WAITING);

    /** The kinds of message. */
    enum Kind {
        MESSAGE,
        SUBSCRIBED,
        UNSUBSCRIBED,
        REFUSED,
        ENDED
    }

    /**
     * A received message.
     *
     * @param kind its kind
     * @param channel its channel
     * @param text its payload, or the server's error message
     */
    record PublishedMessage(Kind kind, String channel, String text) {}

    RedisSubscription(RedisPrimaryFinder.FoundPrimary found) {
        wire = found.wire();
        server = found.server();
        StatefulRedisPubSubConnection<byte[], byte[]> connection = wire.hearing();
        commands = connection.async();
        connection.addListener(new MessageListener());
        connection.addListener(new DisconnectListener());
    }

    RedisServerInfo server() {
        return server;
    }

    boolean isBroken() {
        return wire.isBroken();
    }

    void subscribe(String channel) {
        byte[] name = RedisKeys.bytes(channel);
        RedisFuture<Void> said = server.hasShardedChannels() ? commands.ssubscribe(name) : commands.subscribe(name);
        var unused = said.whenComplete((done, failure) -> {
            RedisErrorReplyException refusal = failure == null ? null : RedisErrors.refusal(failure);
            if (refusal != null) {
                put(new PublishedMessage(Kind.REFUSED, channel, refusal.said()));
            }
        });
    }

    void unsubscribe(String channel) {
        byte[] name = RedisKeys.bytes(channel);
        var unused = server.hasShardedChannels() ? commands.sunsubscribe(name) : commands.unsubscribe(name);
    }

    /**
     * Takes the next message.
     *
     * @return null if none arrived in time
     */
    @Nullable
    PublishedMessage next(long millis) throws InterruptedException {
        PublishedMessage next = waiting.poll(wire.isBroken() ? 0 : millis, TimeUnit.MILLISECONDS);
        return next == null && wire.isBroken() ? new PublishedMessage(Kind.ENDED, "", "") : next;
    }

    private void put(PublishedMessage message) {
        if (!waiting.offer(message)) {
            close();
        }
    }

    @Override
    public void close() {
        wire.close();
    }

    /** Ends the wait for messages when the connection closes. */
    private final class DisconnectListener implements RedisConnectionStateListener {
        @Override
        public void onRedisDisconnected(RedisChannelHandler<?, ?> connection) {
            put(new PublishedMessage(Kind.ENDED, "", ""));
        }
    }

    /** Queues the messages. Locker uses no pattern subscriptions. */
    private final class MessageListener extends RedisPubSubAdapter<byte[], byte[]> {

        private void put(Kind kind, byte[] channel, String text) {
            RedisSubscription.this.put(new PublishedMessage(kind, RedisKeys.text(channel), text));
        }

        @Override
        public void message(byte[] channel, byte[] message) {
            put(Kind.MESSAGE, channel, RedisKeys.text(message));
        }

        @Override
        public void smessage(byte[] channel, byte[] message) {
            put(Kind.MESSAGE, channel, RedisKeys.text(message));
        }

        @Override
        public void subscribed(byte[] channel, long count) {
            put(Kind.SUBSCRIBED, channel, "");
        }

        @Override
        public void ssubscribed(byte[] channel, long count) {
            put(Kind.SUBSCRIBED, channel, "");
        }

        @Override
        public void unsubscribed(byte[] channel, long count) {
            put(Kind.UNSUBSCRIBED, channel, "");
        }

        @Override
        public void sunsubscribed(byte[] channel, long count) {
            put(Kind.UNSUBSCRIBED, channel, "");
        }
    }
}
