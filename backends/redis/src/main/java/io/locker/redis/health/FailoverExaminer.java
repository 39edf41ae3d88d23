package io.locker.redis.health;

import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import java.time.Duration;
import java.util.List;

/** Checks for {@code locker doctor} that a failed primary is replaced before holds with the default lease expire. */
final class FailoverExaminer {
    static final String NODE_TIMEOUT = "cluster-node-timeout";

    private static final String DOWN_AFTER = "down-after-milliseconds";
    private static final Duration LEASE = LockerOptions.defaults().lease();

    /** The last heartbeat may be a sixth of the lease old, and the promotion is given another sixth. */
    private static final long LIMIT_MILLIS = LEASE.toMillis() * 2 / 3;

    private final OpenRequest request;
    private final Checkup checkup;

    FailoverExaminer(OpenRequest request, Checkup checkup) {
        this.request = request;
        this.checkup = checkup;
    }

    /** Reports the slowest Sentinel, because each has its own setting and the quorum may need it. */
    void examineSentinels(RedisPrimaryFinder finder, List<HostPort> sentinels, String primary) {
        long slowest = sentinels.stream()
                .mapToLong(sentinel -> downAfter(finder, sentinel, primary))
                .max()
                .orElse(-1);
        report(DOWN_AFTER, slowest, "SENTINEL MASTER");
    }

    /** Reports a cluster's node timeout, which is empty if the server does not reveal it. */
    void examineCluster(String nodeTimeout) {
        report(NODE_TIMEOUT, millis(nodeTimeout), "CONFIG GET");
    }

    /** Returns -1 if the Sentinel does not report the setting. */
    private long downAfter(RedisPrimaryFinder finder, HostPort sentinel, String primary) {
        long deadline = request.time().nanos() + request.requestTimeout().toNanos();
        try (RedisConnection wire = finder.connectToSentinel(sentinel, deadline)) {
            RedisReply fields = new RedisReply(wire.ask(new RedisRequest("SENTINEL", "MASTER", primary), deadline));
            return millis(RedisMembers.field(fields, DOWN_AFTER));
        } catch (BackendUnavailableException | BrokenConnectionException | RedisErrorReplyException e) {
            return -1;
        }
    }

    private static long millis(String text) {
        return text.matches("[0-9]{1,16}") ? Long.parseLong(text) : -1;
    }

    private void report(String setting, long millis, String command) {
        String fields = " " + setting + "=" + millis + " defaultLease=" + LEASE.toSeconds() + "s";
        if (millis < 0) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Redis does not report how long it takes to detect a failed primary. requires=" + command);
        } else if (millis >= LIMIT_MILLIS) {
            checkup.finding(
                    Check.REPLICATION,
                    "Redis detects a failed primary so late that holds with the default lease do not survive the"
                            + " failover." + fields,
                    Guarantee.PROGRESS,
                    "Set " + setting + " below " + LIMIT_MILLIS + ", or use a lease of more than 1.5 times its value.");
        } else {
            checkup.sound(Check.REPLICATION, "Redis detects a failed primary within the default lease." + fields);
        }
    }
}
