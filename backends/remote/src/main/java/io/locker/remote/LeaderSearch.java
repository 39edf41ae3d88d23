package io.locker.remote;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.Backoff;
import io.locker.internal.hosts.HostAddress;
import io.locker.remote.RemoteConnection.ConnectionContext;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.wire.proto.Proto;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One search for the node that serves, on the caller's thread. It asks the nodes in rounds. A node that refuses may
 * name the leader, which is asked next, even if the address does not list it.
 *
 * <p>A slow node or name server is not abandoned: the search continues in parallel, and the first welcome from the
 * {@link ExpectedCluster} wins. So a silent node costs only {@link #HEAD_START}, and a slow one still has the whole
 * time.
 */
final class LeaderSearch implements AutoCloseable {
    private static final long HEAD_START = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long REDIAL_INTERVAL = TimeUnit.MILLISECONDS.toNanos(500);
    private static final Backoff BACKOFF = Backoff.ofMillis(10, 100);

    private final RemoteAddress location;
    private final ConnectionContext context;
    private final TimeSource time;
    private final ExpectedCluster cluster;
    private final ClusterIdSurvey survey;
    private final long deadline;
    private final BooleanSupplier closed;
    private final Deque<Target> next = new ArrayDeque<>();
    private final Map<Target, Attempt> pending = new LinkedHashMap<>();
    private @Nullable RemoteConnection leader;
    private @Nullable BackendUnavailableException failure;
    private boolean surveyed;

    /** Why a node of another cluster was not used, which explains more than any other failure. */
    private @Nullable BackendUnavailableException objection;

    /** The HTTP ports of the address, by the gRPC ports that they have named. */
    private final Map<HostPort, HostPort> listedAs = new HashMap<>();

    /** The nodes that have refused this user, which are not asked again. */
    private final Set<Target> refusing = new HashSet<>();

    /**
     * Whether a node has responded in this round that it does not serve, without naming a leader that refuses this
     * user.
     */
    private boolean answered;

    /** A node at one of its IP addresses; without one, the node's name has to be looked up. */
    private record Target(HostPort node, @Nullable InetAddress number, boolean isRedial) {
        Target(HostPort node, @Nullable InetAddress number) {
            this(node, number, false);
        }

        // Written out, because a new JVM is slow to link the methods that a record generates.
        @Override
        public boolean equals(Object other) {
            return other instanceof Target that
                    && node.equals(that.node)
                    && Objects.equals(number, that.number)
                    && isRedial == that.isRedial;
        }

        @Override
        public int hashCode() {
            return Objects.hash(node, number, isRedial);
        }
    }

    /** Completes with the IP addresses of a name, or with the welcome on the connection. */
    private record Attempt(
            CompletableFuture<?> result, @Nullable RemoteConnection connection, long startedAt) {}

    LeaderSearch(
            RemoteAddress location,
            ConnectionContext context,
            ExpectedCluster cluster,
            long deadline,
            BooleanSupplier closed) {
        this.cluster = cluster;
        survey = new ClusterIdSurvey(location);
        this.location = location;
        this.context = context;
        this.deadline = deadline;
        this.closed = closed;
        time = context.time();
    }

    /** Returns the connection to the leader. If {@code wasThere}, continues even if no node can be reached. */
    RemoteConnection run(List<HostPort> nodes, boolean wasThere) {
        for (int round = 1; ; round++) {
            long pause = BACKOFF.delay(round);
            if (wasThere) {
                redialSilentNodes();
            }
            nodes.forEach(node -> next.add(new Target(node, null)));
            askEach();
            boolean mayChange =
                    !pending.isEmpty() || ((answered || (wasThere && refusing.isEmpty())) && timeLeft() > pause);
            if (leader == null && (!mayChange || timeLeft() <= 0 || closed.getAsBoolean())) {
                throw failure();
            }
            answered = false;
            await(pause, () -> !next.isEmpty());
            if (leader != null) {
                return leader;
            }
        }
    }

    /** A connection that was opened during an outage may stay dead after it, so a new one is tried in parallel. */
    private void redialSilentNodes() {
        for (Map.Entry<Target, Attempt> first : List.copyOf(pending.entrySet())) {
            Target target = first.getKey();
            Target redial = new Target(target.node(), target.number(), true);
            long age = time.nanos()
                    - pending.getOrDefault(redial, first.getValue()).startedAt();
            if (target.number() != null && !target.isRedial() && !refusing.contains(redial) && age >= REDIAL_INTERVAL) {
                Attempt replaced = pending.put(redial, begin(redial));
                if (replaced != null) {
                    close(replaced);
                }
            }
        }
    }

    private long timeLeft() {
        return deadline - time.nanos();
    }

    private void askEach() {
        Set<Target> asked = new HashSet<>(refusing);
        while (leader == null && !next.isEmpty() && timeLeft() > 0 && !closed.getAsBoolean()) {
            Target target = next.remove();
            if (asked.add(target) && !pending.containsKey(target)) {
                pending.put(target, begin(target));
                await(Math.min(HEAD_START, timeLeft() / (next.size() + 1)), () -> !pending.containsKey(target));
            }
        }
    }

    private Attempt begin(Target target) {
        HostPort node = target.node();
        if (target.number() == null) {
            return new Attempt(lookUp(node.host()), null, time.nanos());
        }
        InetSocketAddress found = new InetSocketAddress(target.number(), node.port());
        RemoteConnection connection =
                new RemoteConnection(context, node, context.network().channel(node, found));
        try {
            // During an election the node delays its answer. The other half of the time is reserved for the round trip.
            return new Attempt(
                    connection.open(Duration.ofNanos(Math.max(0, timeLeft()) / 2)), connection, time.nanos());
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Java's resolver has no timeout, so it gets a thread that nobody has to wait for. */
    private static CompletableFuture<InetAddress[]> lookUp(String host) {
        CompletableFuture<InetAddress[]> numbers = new CompletableFuture<>();
        Runnable lookUp = () -> {
            try {
                numbers.complete(InetAddress.getAllByName(host));
            } catch (UnknownHostException | RuntimeException e) {
                numbers.completeExceptionally(e);
            }
        };
        DaemonThreads.start("locker-dns", lookUp);
        return numbers;
    }

    /** Processes responses until the leader is found, the condition holds, or the given nanoseconds have passed. */
    private void await(long nanos, BooleanSupplier enough) {
        long until = time.nanos() + Math.min(nanos, timeLeft());
        while (leader == null && !enough.getAsBoolean()) {
            CompletableFuture<?>[] results =
                    pending.values().stream().map(Attempt::result).toArray(CompletableFuture<?>[]::new);
            if (!time.await(until, CompletableFuture.anyOf(results))) {
                return;
            }
            for (Map.Entry<Target, Attempt> one : new ArrayList<>(pending.entrySet())) {
                if (leader == null && one.getValue().result().isDone()) {
                    take(one.getKey(), one.getValue());
                }
            }
        }
    }

    private void take(Target target, Attempt attempt) {
        pending.remove(target);
        Throwable why = attempt.result().handle((result, failed) -> failed).join();
        if (why != null) {
            close(attempt);
            failed(target, why);
        } else if (attempt.result().join() instanceof InetAddress[] numbers) {
            for (int at = numbers.length - 1; at >= 0; at--) {
                next.addFirst(new Target(target.node(), numbers[at]));
            }
        } else if (attempt.result().join() instanceof Proto.Welcome welcome) {
            try {
                leader = accepts(target, welcome.getClusterId()) ? attempt.connection() : null;
            } finally {
                if (leader == null) {
                    close(attempt);
                }
            }
        }
    }

    private boolean accepts(Target target, String id) {
        report(target, new NodeCluster(id, false));
        if (!cluster.is(id) && !surveyed) {
            surveyed = true;
            // A silent node must not cost a running client its leases.
            long wait = Math.min(
                    ClusterIdSurvey.MAX_WAIT.toNanos(), context.keepAlive().askAfter());
            survey.complete(context.network(), Duration.ofNanos(Math.min(wait, timeLeft())));
        }
        objection = cluster.objection(target.node(), id, survey).orElse(null);
        if (objection == null) {
            cluster.accept(id, survey);
        }
        return objection == null;
    }

    private void report(Target target, NodeCluster report) {
        survey.add(new HostAddress(listedAs.getOrDefault(target.node(), target.node()), target.number()), report);
    }

    /** Returns whether a refusal comes from another cluster, whose leader and logins do not concern this client. */
    private boolean isForeign(Target target, NodeCluster report) {
        report(target, report);
        if (report.id().isEmpty()) {
            return false;
        }
        Optional<BackendUnavailableException> found = cluster.objection(target.node(), report.id(), survey);
        objection = found.orElse(objection);
        return found.isPresent();
    }

    /**
     * Records a failure. A response is more informative than silence, but a node that refuses the user may be the only
     * one.
     */
    private void failed(Target target, Throwable why) {
        HostPort node = target.node();
        if (RemoteErrors.isRefusal(why)) {
            if (isForeign(target, NodeCluster.of(why))) {
                return;
            }
            failure = refusing.isEmpty() ? RemoteErrors.refused(node, why) : failure;
            if (RemoteErrors.isFinal(why)) {
                refusing.add(target);
            } else {
                HostPort named = RemoteErrors.leader(why);
                answered |= refusing.stream().noneMatch(one -> one.node().equals(named));
            }
        } else if (failure == null) {
            failure = RemoteErrors.unreachable(node, why);
        }
        HostPort instead = GrpcPortDiscovery.isLikely(why)
                ? GrpcPortDiscovery.grpc(new HostAddress(node, target.number()), location.security())
                : RemoteErrors.leader(why);
        if (instead != null) {
            if (GrpcPortDiscovery.isLikely(why)) {
                listedAs.put(instead, node);
            }
            next.addFirst(new Target(instead, null));
        }
    }

    private BackendUnavailableException failure() {
        if (closed.getAsBoolean()) {
            return new BackendUnavailableException("The backend is closed.", null);
        }
        if (objection != null) {
            return objection;
        }
        HostPort silent = pending.keySet().stream()
                .map(Target::node)
                .findFirst()
                .orElse(location.nodes().getFirst());
        return failure != null
                ? failure
                : RemoteErrors.unreachable(silent, new TimeoutException("No response arrived in time."));
    }

    private static void close(Attempt attempt) {
        RemoteConnection connection = attempt.connection();
        if (connection != null) {
            connection.close();
        }
    }

    /** Cancels the attempts that did not win. */
    @Override
    public void close() {
        pending.values().forEach(LeaderSearch::close);
    }
}
