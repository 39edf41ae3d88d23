package io.locker.redis.health;

import io.locker.LockerOptions;
import io.locker.internal.hosts.SilentHosts;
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
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks for {@code locker doctor} that a failed primary can be replaced, by a server that clients reach, and before
 * holds with the default lease expire.
 */
final class FailoverExaminer {
    static final String NODE_TIMEOUT = "cluster-node-timeout";

    private static final String DOWN_AFTER = "down-after-milliseconds";
    private static final Duration LEASE = LockerOptions.defaults().lease();

    /** The last heartbeat may be a sixth of the lease old, and the promotion is given another sixth. */
    private static final long LIMIT_MILLIS = LEASE.toMillis() * 2 / 3;

    /** The smallest cluster that keeps a majority of its primaries when one fails. */
    private static final int FEWEST_PRIMARIES = 3;

    private final OpenRequest request;
    private final HostPort primary;
    private final Checkup checkup;

    FailoverExaminer(OpenRequest request, HostPort primary, Checkup checkup) {
        this.request = request;
        this.primary = primary;
        this.checkup = checkup;
    }

    /** Each Sentinel has its own settings. The slowest counts, because the quorum may need it. */
    void examineSentinels(RedisPrimaryFinder finder, List<HostPort> sentinels, String name) {
        List<SentinelView> views = sentinels.stream()
                .flatMap(sentinel -> SentinelView.read(finder, sentinel, name, deadline()).stream())
                .toList();
        examineQuorum(views);
        examineReplicas(views);
        long slowest =
                views.stream().mapToLong(view -> view.number(DOWN_AFTER)).max().orElse(-1);
        report(DOWN_AFTER, slowest, "SENTINEL MASTER");
    }

    /** One Sentinel with a quorum is enough to start a failover. */
    private void examineQuorum(List<SentinelView> views) {
        Optional<SentinelView> confirmed =
                views.stream().filter(SentinelView::confirmsQuorum).findFirst();
        if (confirmed.isPresent()) {
            checkup.sound(
                    Check.REPLICATION,
                    "SENTINEL CKQUORUM confirms the quorum." + confirmed.get().fields());
        } else if (!views.isEmpty() && views.stream().allMatch(SentinelView::lacksQuorum)) {
            checkup.finding(
                    Check.REPLICATION,
                    "Too few Sentinels are running to agree on a failover."
                            + views.get(0).fields(),
                    Guarantee.PROGRESS,
                    "Run at least as many Sentinels as the quorum, and a majority of all. SENTINEL RESET forgets"
                            + " retired ones.");
        } else {
            checkup.notChecked(Check.REPLICATION, "No Sentinel confirmed its quorum. requires=SENTINEL CKQUORUM");
        }
    }

    private void examineReplicas(List<SentinelView> views) {
        if (views.stream().anyMatch(SentinelView::hasOnlyExcludedReplicas)) {
            checkup.finding(
                    Check.REPLICATION,
                    "The Sentinels may promote none of the replicas. replica-priority=0",
                    Guarantee.PROGRESS,
                    "Set replica-priority above 0 on a replica.");
        }
        examineSuccessors(views.stream().flatMap(SentinelView::successors).toList());
    }

    /**
     * Examines the shard that has the locks.
     *
     * @param nodeTimeout the cluster's node timeout; empty if the server does not reveal it
     * @param ask sends a command to the primary, and returns no reply if that is refused
     */
    void examineCluster(String nodeTimeout, Function<RedisRequest, Optional<RedisReply>> ask) {
        report(NODE_TIMEOUT, RedisMembers.number(nodeTimeout), "CONFIG GET");
        Optional<RedisReply> listed = ask.apply(new RedisRequest("CLUSTER", "NODES"));
        if (listed.isEmpty()) {
            checkup.notChecked(Check.REPLICATION, "Redis does not list the cluster's nodes. requires=CLUSTER NODES");
            return;
        }
        ClusterNodes nodes = new ClusterNodes(listed.get().text());
        if (nodes.hasReplica() && (nodes.voters() < FEWEST_PRIMARIES || !nodes.hasPromotableReplica())) {
            String detail = "The cluster cannot promote a replica by itself. primaries=" + nodes.voters()
                    + " cluster-replica-no-failover=" + (nodes.hasPromotableReplica() ? "no" : "yes");
            if (nodeTimeout.isEmpty()) {
                // A server that hides its settings may belong to a hosted service, which has its own failover.
                checkup.notChecked(Check.REPLICATION, detail);
            } else {
                checkup.finding(
                        Check.REPLICATION,
                        detail,
                        Guarantee.PROGRESS,
                        "Give slots to at least three primaries, and set cluster-replica-no-failover no on a replica.");
            }
        }
        ask.apply(new RedisRequest("CLUSTER", "SLOTS")).map(nodes::successors).ifPresent(this::examineSuccessors);
    }

    /** The primary's port is tried too, to show that this machine reaches the servers directly. */
    private void examineSuccessors(List<HostPort> replicas) {
        List<String> silent = SilentHosts.among(
                Stream.concat(Stream.of(primary), replicas.stream()).toList(), request.requestTimeout());
        if (!silent.isEmpty()) {
            checkup.finding(
                    Check.REPLICATION,
                    "A failover can send clients to a server that this machine cannot reach. unreachable=" + silent,
                    Guarantee.PROGRESS,
                    "Start these servers, open their ports, or correct the addresses that they announce.");
        }
    }

    private long deadline() {
        return request.time().nanos() + request.requestTimeout().toNanos();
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
            checkup.sound(
                    Check.REPLICATION, "Redis is set to detect a failed primary within the default lease." + fields);
        }
    }
}
