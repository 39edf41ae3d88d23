package io.locker.redis.health;

import io.locker.api.LockException;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads which servers a Sentinel or a cluster cannot reach. The primary itself forgets a replica that is gone. */
final class RedisMembers {
    private static final Set<String> DOWN = Set.of("s_down", "disconnected", "fail", "fail?");
    private static final int LINK_STATE = 7;

    private RedisMembers() {}

    /** Returns the replicas and other Sentinels that are down, as far as the Sentinel reveals them. */
    static List<String> downForSentinel(RedisPrimaryFinder finder, HostPort sentinel, String primary, long deadline) {
        List<String> down = new ArrayList<>();
        try (RedisConnection wire = finder.connectToSentinel(sentinel, deadline)) {
            for (String kind : List.of("REPLICAS", "SENTINELS")) {
                RedisReply servers = new RedisReply(wire.ask(new RedisRequest("SENTINEL", kind, primary), deadline));
                for (int at = 0; at < servers.list().size(); at++) {
                    RedisReply server = servers.at(at);
                    if (isDown(field(server, "flags"))) {
                        down.add(field(server, "ip") + ":" + field(server, "port"));
                    }
                }
            }
        } catch (LockException | BrokenConnectionException | RedisErrorReplyException e) {
            // The other Sentinels report this one if it is down.
        }
        return down;
    }

    /** Returns the nodes that are down, given the reply to {@code CLUSTER NODES}. */
    static List<String> downInCluster(String nodes) {
        return nodes.lines()
                .map(line -> line.split(" ", -1))
                .filter(node -> node.length > LINK_STATE && (isDown(node[2]) || isDown(node[LINK_STATE])))
                .map(node -> node[1].replaceFirst("@.*", ""))
                .toList();
    }

    private static boolean isDown(String flags) {
        return Stream.of(flags.split(",", -1)).anyMatch(DOWN::contains);
    }

    /** Returns a field of a Sentinel's description of a server; empty if it is missing. */
    static String field(RedisReply server, String name) {
        for (int at = 0; at + 1 < server.list().size(); at += 2) {
            if (server.at(at).text().equals(name)) {
                return server.at(at + 1).text();
            }
        }
        return "";
    }
}
