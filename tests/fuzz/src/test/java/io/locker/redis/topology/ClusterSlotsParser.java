package io.locker.redis.topology;

import io.locker.redis.resp.RedisReply;
import io.locker.spi.HostPort;

/** Gives the fuzz test access to the parser of a cluster's nodes. */
public final class ClusterSlotsParser {
    private ClusterSlotsParser() {}

    /**
     * Parses a reply, and discards the result.
     *
     * @param reply any reply
     */
    public static void parse(RedisReply reply) {
        KnownNodes.parse(new HostPort("a", 1), reply.said());
    }
}
