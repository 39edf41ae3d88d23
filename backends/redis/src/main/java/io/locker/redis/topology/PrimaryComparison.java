package io.locker.redis.topology;

import io.locker.internal.hosts.LiveLocks;
import io.locker.internal.hosts.WritableHosts;
import io.locker.internal.text.ResourceText;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@linkplain WritableHosts Compares} the primaries in a list of hosts, whenever a client finds another process.
 *
 * <p>The client compares only claims, and a host that takes more than a quarter of a second to answer can lose its
 * first place to the next one. If Redis lacks {@code PEXPIRETIME}, the client notices renewals only if the former
 * primary has restarted.
 */
final class PrimaryComparison {
    private final RedisKeys keys;
    private final TimeSource time;
    private volatile @Nullable RedisServerInfo chosen;

    PrimaryComparison(RedisKeys keys, TimeSource time) {
        this.keys = keys;
        this.time = time;
    }

    /**
     * Returns the connection to the primary that may grant locks, and closes the others.
     *
     * @param visit connects to a host if it is a primary
     */
    FoundPrimary choose(
            FoundPrimary found, List<HostPort> hosts, Function<HostPort, Optional<FoundPrimary>> visit, long deadline) {
        RedisServerInfo last = chosen;
        if (last != null && last.isSameProcess(found.server())) {
            return found;
        }
        HostPort first = found.server().node();
        WritableHosts comparison = new WritableHosts(time, deadline);
        Map<HostPort, FoundPrimary> primaries = new LinkedHashMap<>();
        comparison
                .visit(
                        Stream.concat(Stream.of(first), hosts.stream())
                                .distinct()
                                .toList(),
                        host -> host.equals(first) ? Optional.of(found) : visit.apply(host),
                        Optional::isPresent,
                        late -> late.filter(other -> !other.equals(found))
                                .ifPresent(other -> other.wire().close()),
                        host -> false)
                .forEach((host, answer) -> answer.ifPresent(primary -> primaries.put(host, primary)));
        primaries.putIfAbsent(first, found);
        try {
            HostPort node = comparison.choose(
                    List.copyOf(primaries.keySet()),
                    host -> Objects.requireNonNull(primaries.get(host)).server().runId(),
                    host -> last != null
                            && last.isSameProcess(
                                    Objects.requireNonNull(primaries.get(host)).server()),
                    host -> read(Objects.requireNonNull(primaries.get(host)), comparison.after(Long.MAX_VALUE)));
            FoundPrimary fit = Objects.requireNonNull(primaries.remove(node));
            chosen = fit.wire().isBroken() ? null : fit.server();
            return fit;
        } finally {
            primaries.values().forEach(other -> other.wire().close());
        }
    }

    private Optional<LiveLocks> read(FoundPrimary primary, long deadline) {
        String script = ResourceText.read("live.lua", getClass().getResourceAsStream("/io/locker/redis/live.lua"));
        RedisRequest request = new RedisRequest("EVAL", script, "2")
                .add(keys.revision())
                .add(keys.names())
                .add(keys.hash(new byte[0]))
                .add(keys.session(""));
        try {
            RedisReply reply = new RedisReply(primary.wire().ask(request, deadline));
            Map<String, Long> claims = new HashMap<>();
            for (int i = 2; i < reply.list().size(); i += 2) {
                claims.put(reply.at(i).text(), reply.at(i + 1).number());
            }
            return Optional.of(new LiveLocks(
                    claims,
                    Map.of("revision", reply.at(0).number()),
                    reply.at(1).isNumber(1),
                    false));
        } catch (BrokenConnectionException e) {
            primary.wire().close();
            return Optional.empty();
        } catch (RedisErrorReplyException e) {
            return Optional.empty();
        }
    }
}
