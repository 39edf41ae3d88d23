package io.locker.redis.topology;

import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.PendingRedisRequest;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a client knows from its connections: the last primary, and other nodes of its cluster. They lead to
 * the primary when the nodes of the address are gone. Thread-safe.
 */
final class KnownNodes {
    /** Any node can name the primary, and a search during an outage visits all that it knows. */
    private static final int MOST_NODES = 8;

    private static final long REFRESH_INTERVAL = TimeUnit.SECONDS.toNanos(30);

    private final TimeSource time;
    private volatile @Nullable RedisServerInfo primary;

    /** The node ID at each address of the cluster. */
    private volatile Map<HostPort, String> cluster = Map.of();

    private volatile long lastAsked;
    private volatile boolean refused;

    KnownNodes(TimeSource time) {
        this.time = time;
    }

    /** Returns the nodes to try, beginning with the last primary. */
    List<HostPort> nodes() {
        return Stream.concat(Stream.ofNullable(primary).map(RedisServerInfo::node), cluster.keySet().stream())
                .distinct()
                .limit(MOST_NODES)
                .toList();
    }

    /** Remembers a primary, and asks it for the other nodes of its cluster. */
    void remember(FoundPrimary found, long deadline) {
        primary = found.server();
        if (found.server().isCluster()) {
            try {
                found.wire().await(askForNodes(found), deadline);
            } catch (BrokenConnectionException | RedisErrorReplyException e) {
                // The client works without the list, and its next request notices a broken connection.
            }
        }
    }

    /** Asks for the nodes again if the last answer is old. Does not block; the connection's next use gets the reply. */
    void refresh(FoundPrimary found) {
        if (!refused
                && time.nanos() - lastAsked >= REFRESH_INTERVAL
                && found.server().isCluster()) {
            askForNodes(found);
        }
    }

    private PendingRedisRequest askForNodes(FoundPrimary found) {
        lastAsked = time.nanos();
        PendingRedisRequest slots = new PendingRedisRequest(slotsRequest()) {
            @Override
            public void complete(RedisReply reply) {
                refused = reply.error() != null;
                if (!refused) {
                    cluster = parse(found.server().node(), reply.said());
                }
                super.complete(reply);
            }
        };
        found.wire().send(slots);
        return slots;
    }

    /**
     * Returns whether a server is the process that was the last primary, or belongs to the same cluster. A remembered
     * address may have passed to an unrelated server, whose locks would exclude nobody.
     */
    boolean recognizes(RedisServerInfo server, RedisConnection wire, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        RedisServerInfo last = primary;
        if (last != null && last.isSameProcess(server)) {
            return true;
        }
        Map<HostPort, String> known = cluster;
        return server.isCluster()
                && !known.isEmpty()
                && !Collections.disjoint(
                        known.values(),
                        parse(server.node(), wire.ask(slotsRequest(), deadline)).values());
    }

    /** Unlike {@code CLUSTER NODES}, it gives the same host names and TLS ports as a redirection. */
    private static RedisRequest slotsRequest() {
        return new RedisRequest("CLUSTER", "SLOTS");
    }

    /**
     * Reads a reply to {@code CLUSTER SLOTS}, whose ranges have two slot numbers and then their nodes. The shard of the
     * server that replied comes first, because one of its replicas will succeed it. Malformed entries are skipped.
     */
    static Map<HostPort, String> parse(HostPort from, @Nullable Object reply) {
        List<Map<HostPort, String>> shards = new ArrayList<>();
        for (Object range : elements(reply)) {
            Map<HostPort, String> shard = new HashMap<>();
            for (Object node : elements(range)) {
                List<?> fields = elements(node);
                if (fields.size() >= 3 && fields.get(2) instanceof byte[] id) {
                    // A node that does not know its own host leaves it out, and "?" stands for a missing host name.
                    String host =
                            fields.get(0) instanceof byte[] name && name.length > 0 ? Utf8.text(name) : from.host();
                    address(host, String.valueOf(fields.get(1)))
                            .ifPresent(address -> shard.put(address, Utf8.text(id)));
                }
            }
            shards.add(shard.containsKey(from) ? 0 : shards.size(), shard);
        }
        Map<HostPort, String> nodes = new LinkedHashMap<>();
        shards.forEach(nodes::putAll);
        return nodes;
    }

    /** Returns the address that a server has announced; empty if it is invalid. */
    static Optional<HostPort> address(String host, String port) {
        return HostPort.parse((host.contains(":") ? "[" + host + "]" : host) + ":" + port, 0);
    }

    private static List<?> elements(@Nullable Object reply) {
        return reply instanceof List<?> list ? list : List.of();
    }
}
