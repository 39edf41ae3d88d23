package io.locker.redis.topology;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.redis.connection.RedisErrors;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One search for the primary, run by one thread.
 *
 * <p>A client cannot tell a slow node from a frozen one, so it does not divide its time among them. Every visit may
 * last until the deadline, and the next one starts as soon as an earlier one has ended or has taken a quarter of a
 * second. A node is visited once, however many others refer to it.
 *
 * <p>An equal share of the timeout for each node is too short for a slow primary, and the whole timeout for one node is
 * lost if a stale Sentinel names a frozen server.
 */
final class PrimarySearch {
    private static final System.Logger LOG = System.getLogger(PrimarySearch.class.getName());
    private static final long HEAD_START = TimeUnit.MILLISECONDS.toNanos(250);

    private final Function<Candidate, Answer> visit;
    private final TimeSource time;
    private final long deadline;
    private final Deque<Candidate> untried;
    private final Set<Candidate> started = new LinkedHashSet<>();
    private final Map<Candidate, CompletableFuture<Answer>> pending = new LinkedHashMap<>();
    private final Map<Candidate, Failed> failures = new LinkedHashMap<>();
    private final Map<HostPort, HostPort> referrals = new HashMap<>();
    private boolean sentinelAnswered;

    /** Why a node is visited. */
    enum Role {
        /** The address lists it as a Sentinel. */
        SENTINEL,
        /** The address lists it as a server, or another node has referred to it. */
        SERVER,
        /** The client knows it from an earlier connection. A Sentinel's answer overrules that knowledge. */
        REMEMBERED
    }

    /** A node to visit. */
    record Candidate(HostPort node, Role role) {
        // Written out, because a new JVM is slow to link the methods that a record generates.
        @Override
        public boolean equals(Object other) {
            return other instanceof Candidate that && node.equals(that.node) && role == that.role;
        }

        @Override
        public int hashCode() {
            return 31 * node.hashCode() + role.hashCode();
        }
    }

    /** The result of a visit. */
    sealed interface Answer {}

    /** The node is the primary. */
    record Found(FoundPrimary primary) implements Answer {}

    /** The node names another node as the primary. */
    record Referral(HostPort target) implements Answer {}

    /** The node was of no help. */
    record Failed(BackendUnavailableException error, Failure kind) implements Answer {}

    /**
     * Prepares a search.
     *
     * @param candidates the nodes in the order in which to try them; not empty
     * @param visit visits one node, on any thread, and returns by the deadline
     */
    PrimarySearch(List<Candidate> candidates, Function<Candidate, Answer> visit, TimeSource time, long deadline) {
        untried = new ArrayDeque<>(candidates);
        this.visit = visit;
        this.time = time;
        this.deadline = deadline;
    }

    /**
     * Returns a connection to the first primary that answers.
     *
     * @throws BackendUnavailableException the most useful error, if there is no such primary
     */
    FoundPrimary run() {
        try {
            do {
                startNext();
                awaitAnswer();
                FoundPrimary found = takeAnswers();
                if (found != null) {
                    return found;
                }
            } while (!(pending.isEmpty() && untried.isEmpty()) && deadline - time.nanos() > 0);
            throw error();
        } finally {
            pending.forEach((slow, late) -> {
                LOG.log(
                        Level.DEBUG,
                        "The search for the primary has ended before a node answered. late=" + slow.node());
                var _ = late.thenAccept(PrimarySearch::discard);
            });
        }
    }

    /** Returns the visited nodes that neither are the given primary nor have referred to it. */
    List<HostPort> unhelpful(HostPort primary) {
        return started.stream()
                .map(Candidate::node)
                .filter(node -> !node.equals(primary) && !primary.equals(referrals.get(node)))
                .toList();
    }

    private void startNext() {
        untried.removeIf(this::isNeedless);
        Candidate next = untried.poll();
        if (next != null) {
            Executor thread = pending.isEmpty() && untried.isEmpty()
                    ? Runnable::run
                    : task -> DaemonThreads.start("locker-redis-search", task);
            started.add(next);
            pending.put(next, CompletableFuture.supplyAsync(() -> visit.apply(next), thread));
        }
    }

    private boolean isNeedless(Candidate candidate) {
        return isOverruled(candidate)
                || started.contains(candidate)
                || started.contains(new Candidate(candidate.node(), Role.SERVER));
    }

    private boolean isOverruled(Candidate candidate) {
        return sentinelAnswered && candidate.role() == Role.REMEMBERED;
    }

    private void awaitAnswer() {
        if (!pending.isEmpty()) {
            long now = time.nanos();
            long until =
                    untried.isEmpty() ? deadline : now + Math.min(HEAD_START, (deadline - now) / (untried.size() + 1));
            time.await(until, CompletableFuture.anyOf(pending.values().toArray(CompletableFuture<?>[]::new)));
        }
    }

    private @Nullable FoundPrimary takeAnswers() {
        for (Map.Entry<Candidate, CompletableFuture<Answer>> entry : new LinkedHashMap<>(pending).entrySet()) {
            if (!entry.getValue().isDone()) {
                continue;
            }
            Candidate candidate = entry.getKey();
            pending.remove(candidate);
            Answer answer = Futures.join(entry.getValue());
            if (isOverruled(candidate)) {
                discard(answer);
            } else if (answer instanceof Found found) {
                return found.primary();
            } else {
                switch (answer) {
                    case Referral(HostPort target) -> {
                        sentinelAnswered |= candidate.role() == Role.SENTINEL;
                        referrals.put(candidate.node(), target);
                        untried.addFirst(new Candidate(target, Role.SERVER));
                    }
                    case Failed failed -> failures.put(candidate, failed);
                    case Found _ -> throw new AssertionError(answer);
                }
            }
        }
        return null;
    }

    private static void discard(Answer answer) {
        if (answer instanceof Found found) {
            found.primary().wire().close();
        }
    }

    /** Once a Sentinel has named a server, the errors of other Sentinels do not explain the failure. */
    private BackendUnavailableException error() {
        TimeoutException late = new TimeoutException("No connection was established within the request timeout.");
        for (Candidate silent : pending.keySet()) {
            failures.put(silent, new Failed(RedisErrors.unreachable(late, silent.node()), Failure.UNREACHABLE));
        }
        for (Candidate next : untried) {
            if (failures.isEmpty() && !isNeedless(next)) {
                return RedisErrors.unreachable(late, next.node());
            }
        }
        return failures.entrySet().stream()
                .filter(entry -> !sentinelAnswered || entry.getKey().role() == Role.SERVER)
                .map(Map.Entry::getValue)
                .max(Comparator.comparing(Failed::kind))
                .map(Failed::error)
                .orElseGet(() -> new BackendUnavailableException(
                        "The nodes redirect to each other because they do not yet agree on the primary. nodes="
                                + referrals,
                        null));
    }
}
