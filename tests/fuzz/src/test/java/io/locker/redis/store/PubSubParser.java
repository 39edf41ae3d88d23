package io.locker.redis.store;

import io.locker.redis.resp.RedisReply;
import java.net.ProtocolException;

/** Gives the fuzz test access to the parser of pub/sub messages. */
public final class PubSubParser {
    private PubSubParser() {}

    /**
     * Parses a reply, and discards the result.
     *
     * @param reply any reply
     */
    public static void parse(RedisReply reply) {
        try {
            RedisSubscription.parse(reply);
        } catch (ProtocolException e) {
            // Most replies are not pub/sub messages.
        }
    }
}
