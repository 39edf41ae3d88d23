package io.locker.redis.store;

import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.RespStream;
import io.locker.redis.resp.Utf8;
import io.locker.redis.topology.FoundPrimary;
import io.locker.redis.topology.RedisServerInfo;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One pub/sub connection. Any thread may subscribe, unsubscribe and close. One thread takes the messages, and does all
 * I/O while it waits for them.
 */
public final class RedisSubscription implements AutoCloseable {
    private static final PublishedMessage END = new PublishedMessage(Kind.ENDED, "", "");

    private final RedisConnection wire;
    private final RespStream stream;
    private final RedisServerInfo server;
    private final Queue<Change> unsent = new ConcurrentLinkedQueue<>();
    private final Queue<Change> unconfirmed = new ArrayDeque<>();

    /** The kinds of message. */
    public enum Kind {
        MESSAGE,
        SUBSCRIBED,
        UNSUBSCRIBED,
        REFUSED,
        ENDED
    }

    /** A received message. Its text is the payload, or the server's error message. */
    public record PublishedMessage(Kind kind, String channel, String text) {}

    /** A request to subscribe or to unsubscribe, with the kind of message that confirms it. */
    private record Change(Kind confirmation, String channel) {}

    public RedisSubscription(FoundPrimary found) {
        wire = found.wire();
        stream = wire.stream();
        server = found.server();
    }

    RedisServerInfo server() {
        return server;
    }

    boolean isBroken() {
        return wire.isBroken();
    }

    public void subscribe(String channel) {
        unsent.add(new Change(Kind.SUBSCRIBED, channel));
        stream.wakeUp();
    }

    void unsubscribe(String channel) {
        unsent.add(new Change(Kind.UNSUBSCRIBED, channel));
        stream.wakeUp();
    }

    /** Takes the next message, or returns null if none arrives in time. An interrupt does not end the wait. */
    public @Nullable PublishedMessage next(long millis) {
        TimeSource time = TimeSource.system();
        long left = TimeUnit.MILLISECONDS.toNanos(millis);
        long deadline = time.nanos() + left;
        try {
            PublishedMessage message = nextReceived();
            for (; message == null && left > 0; left = deadline - time.nanos()) {
                transmit();
                stream.receive(left);
                message = nextReceived();
            }
            return message;
        } catch (IOException e) {
            close();
            return END;
        }
    }

    private void transmit() throws IOException {
        for (Change change = unsent.poll(); change != null; change = unsent.poll()) {
            String command = change.confirmation == Kind.SUBSCRIBED ? "SUBSCRIBE" : "UNSUBSCRIBE";
            stream.append(new RedisRequest(server.hasShardedChannels() ? "S" + command : command, change.channel));
            unconfirmed.add(change);
        }
        stream.flush();
    }

    private @Nullable PublishedMessage nextReceived() throws IOException {
        for (RedisReply reply = stream.next(); reply != null; reply = stream.next()) {
            RedisErrorReplyException error = reply.error();
            if (error == null) {
                return confirm(parse(reply));
            }
            // A failure to unsubscribe only leads to messages that are ignored.
            Change refused = unconfirmed.poll();
            if (refused != null && refused.confirmation == Kind.SUBSCRIBED) {
                return new PublishedMessage(Kind.REFUSED, refused.channel, error.said());
            }
        }
        return null;
    }

    /** A cluster node also reports unsubscriptions that the client has not asked for. */
    private PublishedMessage confirm(PublishedMessage message) {
        Change oldest = unconfirmed.peek();
        if (oldest != null && oldest.confirmation == message.kind && oldest.channel.equals(message.channel)) {
            unconfirmed.remove();
        }
        return message;
    }

    /** Parses a message or a confirmation: its type, its channel, and its payload or the number of subscriptions. */
    static PublishedMessage parse(RedisReply reply) throws ProtocolException {
        if (reply.said() instanceof List<?> fields
                && fields.size() == 3
                && fields.get(0) instanceof byte[] type
                && fields.get(1) instanceof byte[] name) {
            String channel = Utf8.text(name);
            String text = fields.get(2) instanceof byte[] payload ? Utf8.text(payload) : "";
            return switch (Utf8.text(type)) {
                case "message", "smessage" -> new PublishedMessage(Kind.MESSAGE, channel, text);
                case "subscribe", "ssubscribe" -> new PublishedMessage(Kind.SUBSCRIBED, channel, "");
                case "unsubscribe", "sunsubscribe" -> new PublishedMessage(Kind.UNSUBSCRIBED, channel, "");
                default -> throw notPubSub();
            };
        }
        throw notPubSub();
    }

    private static ProtocolException notPubSub() {
        return new ProtocolException("The response is not a pub/sub message.");
    }

    @Override
    public void close() {
        wire.close();
    }
}
