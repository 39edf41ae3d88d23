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
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads which servers are down or confirm no writes. The primary itself forgets a replica that is gone. */
final class RedisMembers {
    private static final Set<String> DOWN = Set.of("s_down", "disconnected", "fail", "fail?");
    private static final Pattern REPLICA =
            Pattern.compile("ip=([^,]*),port=([0-9]+),state=([^,]*),.*\\blag=([0-9]{1,18})");

    /** A replica reports to its primary once a second. */
    private static final int MAX_LAG_SECONDS = 3;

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

    /** Returns the connected replicas that are still synchronizing or have gone silent, given the primary's INFO. */
    static List<String> notConfirming(Map<String, String> facts) {
        return facts.entrySet().stream()
                .filter(fact -> fact.getKey().matches("slave[0-9]+"))
                .flatMap(fact -> REPLICA.matcher(fact.getValue()).results())
                .filter(replica ->
                        !replica.group(3).equals("online") || Long.parseLong(replica.group(4)) > MAX_LAG_SECONDS)
                .map(replica -> replica.group(1) + ":" + replica.group(2) + " state=" + replica.group(3))
                .sorted()
                .toList();
    }

    /** Returns the elements of a reply; none if it is not a list. */
    static Stream<RedisReply> elements(RedisReply reply) {
        return reply.isList() ? reply.list().stream().map(RedisReply::new) : Stream.empty();
    }

    /** Returns an announced address; nothing if it is invalid. */
    static Stream<HostPort> address(String host, String port) {
        return HostPort.parse((host.contains(":") ? "[" + host + "]" : host) + ":" + port, 0).stream();
    }

    static boolean isDown(String flags) {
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

    /** Returns -1 if the text is not a number. */
    static long number(String text) {
        return text.matches("[0-9]{1,16}") ? Long.parseLong(text) : -1;
    }
}
