package io.locker.redis.health;

import io.locker.api.BackendUnavailableException;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.HostPort;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one Sentinel knows about a primary. Each reply is an error if the user may not run its command.
 *
 * @param primary the reply to {@code SENTINEL MASTER}
 * @param replicas the reply to {@code SENTINEL REPLICAS}
 * @param quorum the reply to {@code SENTINEL CKQUORUM}
 */
record SentinelView(RedisReply primary, RedisReply replicas, RedisReply quorum) {
    /** Returns nothing if the Sentinel does not answer. */
    static Optional<SentinelView> read(RedisPrimaryFinder finder, HostPort sentinel, String name, long deadline) {
        try (RedisConnection wire = finder.connectToSentinel(sentinel, deadline)) {
            return Optional.of(new SentinelView(
                    ask(wire, "MASTER", name, deadline),
                    ask(wire, "REPLICAS", name, deadline),
                    ask(wire, "CKQUORUM", name, deadline)));
        } catch (BackendUnavailableException | BrokenConnectionException e) {
            return Optional.empty();
        }
    }

    private static RedisReply ask(RedisConnection wire, String command, String name, long deadline)
            throws BrokenConnectionException {
        try {
            return new RedisReply(wire.ask(new RedisRequest("SENTINEL", command, name), deadline));
        } catch (RedisErrorReplyException e) {
            return new RedisReply(e);
        }
    }

    /** Returns a number from the description of the primary; -1 if there is none. */
    long number(String field) {
        return primary.isList() ? RedisMembers.number(RedisMembers.field(primary, field)) : -1;
    }

    boolean confirmsQuorum() {
        return quorum.error() == null;
    }

    boolean lacksQuorum() {
        RedisErrorReplyException error = quorum.error();
        return error != null && (error.said().startsWith("NOQUORUM") || knownSentinels() < number("quorum"));
    }

    String fields() {
        return primary.isList() ? " knownSentinels=" + knownSentinels() + " quorum=" + number("quorum") : "";
    }

    private long knownSentinels() {
        return number("num-other-sentinels") + 1;
    }

    /** Returns whether there are replicas, and all have the priority 0. The count includes unannounced replicas. */
    boolean hasOnlyExcludedReplicas() {
        long excluded =
                RedisMembers.elements(replicas).filter(SentinelView::isExcluded).count();
        return excluded > 0 && excluded >= number("num-slaves");
    }

    /** Returns the running replicas that the Sentinel may promote. */
    Stream<HostPort> successors() {
        return RedisMembers.elements(replicas)
                .filter(replica -> !isExcluded(replica) && !RedisMembers.isDown(RedisMembers.field(replica, "flags")))
                .flatMap(replica ->
                        RedisMembers.address(RedisMembers.field(replica, "ip"), RedisMembers.field(replica, "port")));
    }

    private static boolean isExcluded(RedisReply replica) {
        return RedisMembers.field(replica, "slave-priority").equals("0");
    }
}
