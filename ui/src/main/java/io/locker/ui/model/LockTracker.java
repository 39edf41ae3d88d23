package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.election.LeaderAttachment;
import io.locker.internal.text.Texts;
import io.locker.jobs.history.JobHistory;
import io.locker.ui.jobs.RunPurpose;
import io.locker.ui.model.ObservedLock.Claims;
import io.locker.ui.model.ObservedLock.Holder;
import io.locker.ui.model.ObservedLock.Kind;
import io.locker.ui.model.ObservedLock.Value;
import io.locker.ui.model.ObservedLock.Waiter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines a read of a lock with the previous one. No backend stores when a waiter arrived, so a wait counts from the
 * first read that showed it. An instance serves one batch of reads, whose locks share their equal claimants.
 */
final class LockTracker {
    /** A claim that appears between two reads this close counts as seen from its start. */
    private static final long PRECISE_NANOS = Duration.ofSeconds(3).toNanos();

    /** An election whose last candidate has gone leaves nothing in the backend. It is remembered for this long. */
    static final Duration ELECTION_MEMORY = Duration.ofMinutes(15);

    /** Between reads that are further apart, a lock that has changed hands may have been in any state. */
    private static final long CONTINUOUS_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int MAX_VALUE = 256;

    /** The purpose of a shard member's claims: its name and a random suffix. */
    private static final Pattern MEMBER = Pattern.compile("(.+) [0-9a-f]{16}", Pattern.DOTALL);

    private final long now;
    private final Map<LockName, JobHistory> jobs;
    private final Map<Claimant, Claimant> claimants = new HashMap<>();

    /** Creates a tracker. The map has the job histories of the batch, by the names of the locks that store them. */
    LockTracker(long now, Map<LockName, JobHistory> jobs) {
        this.now = now;
        this.jobs = jobs;
    }

    /** Returns the lock as it is now. The previous observation is null if nothing is known about its past. */
    ObservedLock observe(LockStatus status, @Nullable ObservedLock previous) {
        LockInfo info = status.info();
        Since firstSeen = new Since(now, previous == null || now - previous.readAt() > PRECISE_NANOS);
        List<Holder> holders = holders(status, previous == null ? List.of() : previous.holders(), firstSeen);
        boolean sameGrants = previous != null && tokens(previous.holders()).equals(tokens(holders));
        Claims past = previous != null && (sameGrants || now - previous.readAt() <= CONTINUOUS_NANOS)
                ? previous.claims()
                : Claims.NONE;
        List<Waiter> waiters =
                info.waiters().isEmpty() ? List.of() : waiters(status, past.waiters(), sameGrants, firstSeen);
        Value value = info.value().map(attached -> value(info, attached)).orElse(null);
        Since before = past.leaderless();
        Since leaderless = before == null ? firstSeen : before;
        boolean isRemembered = previous != null
                && previous.kind() == Kind.ELECTION
                && now - previous.readAt() < ELECTION_MEMORY.toNanos()
                && holders.isEmpty()
                && waiters.isEmpty()
                && leaderless.until(now).compareTo(ELECTION_MEMORY) < 0;
        Kind kind = isRemembered ? Kind.ELECTION : kind(info, value);
        ObservedLock lock =
                new ObservedLock(info.name(), new Claims(kind, holders, waiters, null), info.limit(), value, now);
        if (kind != Kind.ELECTION
                || lock.leader().filter(leader -> !leader.who().isDead()).isPresent()) {
            return lock;
        }
        return new ObservedLock(info.name(), new Claims(kind, holders, waiters, leaderless), info.limit(), value, now);
    }

    private static Set<FencingToken> tokens(List<Holder> holders) {
        return holders.size() == 1
                ? Set.of(holders.getFirst().token())
                : holders.stream().map(Holder::token).collect(Collectors.toSet());
    }

    private List<Holder> holders(LockStatus status, List<Holder> before, Since firstSeen) {
        Map<FencingToken, Since> known = new HashMap<>();
        before.forEach(holder -> known.put(holder.token(), holder.since()));
        List<Holder> holders = new ArrayList<>();
        for (LockInfo.Holder holder : status.info().holders()) {
            Claimant.Client client = new Claimant.Client(holder.session(), holder.holder());
            holders.add(new Holder(
                    claimant(client, holder.purpose(), holder.share(), status.liveness(holder)),
                    holder.token(),
                    holder.heldFor().map(this::ago).orElseGet(() -> known.getOrDefault(holder.token(), firstSeen)),
                    holder.grant().released(),
                    holder.isKept()));
        }
        return List.copyOf(holders);
    }

    /**
     * Claims have no visible id. After a grant, a waiter that has not moved forward may have been served and have
     * queued again, so its wait starts anew. A program that retries in a new session stays stalled.
     */
    private List<Waiter> waiters(LockStatus status, List<Waiter> before, boolean sameGrants, Since firstSeen) {
        Map<List<Object>, Deque<Integer>> positions = new HashMap<>();
        Map<String, Long> stalled = new HashMap<>();
        for (int i = 0; i < before.size(); i++) {
            if (sameGrants) {
                stalled.put(
                        before.get(i).who().client().program(), before.get(i).stalledSince());
            }
            positions
                    .computeIfAbsent(identity(before.get(i).who()), key -> new ArrayDeque<>())
                    .add(i);
        }
        List<Waiter> waiters = new ArrayList<>();
        for (LockInfo.Waiter waiter : status.info().waiters()) {
            Claimant.Client client = new Claimant.Client(waiter.session(), waiter.holder());
            Claimant who = claimant(client, waiter.purpose(), waiter.share(), status.liveness(waiter));
            Deque<Integer> candidates = positions.getOrDefault(identity(who), new ArrayDeque<>());
            Integer earlier = candidates.poll();
            while (earlier != null && !sameGrants && earlier <= waiters.size()) {
                earlier = candidates.poll();
            }
            Since since = earlier == null
                    ? new Since(now, firstSeen.atLeast() || (!sameGrants && !before.isEmpty()))
                    : before.get(earlier).since();
            waiters.add(new Waiter(who, since, stalled.getOrDefault(client.program(), now)));
        }
        return List.copyOf(waiters);
    }

    private static List<Object> identity(Claimant who) {
        return List.of(who.client(), who.purpose(), who.share());
    }

    /** A run knows the session of the enclosing run only without the user. */
    private Claimant claimant(Claimant.Client client, String purpose, LockInfo.Share share, Liveness liveness) {
        RunPurpose run = RunPurpose.decode(purpose);
        String inside = run.enclosingSession() == null ? null : client.user() + run.enclosingSession();
        return claimants.computeIfAbsent(new Claimant(client, run.text(), inside, share, liveness), same -> same);
    }

    private Since ago(Duration age) {
        return new Since(now - age.toNanos(), false);
    }

    private Value value(LockInfo info, LockInfo.AttachedValue attached) {
        JobHistory job = jobs.get(info.name());
        LeaderAttachment leader = LeaderAttachment.of(Optional.of(attached))
                .map(whole -> new LeaderAttachment(
                        whole.kind(),
                        whole.token(),
                        Texts.truncate(whole.text(), MAX_VALUE) + (whole.text().length() > MAX_VALUE ? "…" : "")))
                .orElse(null);
        String shown = Texts.truncate(attached.text(), MAX_VALUE);
        return new Value(shown, attached.text().length() > MAX_VALUE, ago(attached.age()), leader, job);
    }

    /** Only its form identifies a shard group, and only its last leader's value an election without candidates. */
    private static Kind kind(LockInfo info, @Nullable Value value) {
        String name = info.name().value();
        if (info.limit() > 0) {
            return Kind.SEMAPHORE;
        }
        if (info.isElection() || (value != null && value.leader() != null)) {
            return Kind.ELECTION;
        }
        if (name.endsWith("/members") && hasOnlyMembers(info, LockMode.SHARED)) {
            return Kind.MEMBERS;
        }
        return name.contains("/shards/") && hasOnlyMembers(info, LockMode.UPDATE) ? Kind.SHARD : Kind.LOCK;
    }

    /** Returns whether the lock is held, and all its claims have the mode and the purpose of a shard member. */
    private static boolean hasOnlyMembers(LockInfo info, LockMode mode) {
        return !info.isFree()
                && info.holders().stream().allMatch(holder -> holder.share().mode() == mode)
                && info.waiters().stream().allMatch(waiter -> waiter.share().mode() == mode)
                && Stream.concat(
                                info.holders().stream().map(LockInfo.Holder::purpose),
                                info.waiters().stream().map(LockInfo.Waiter::purpose))
                        .allMatch(MEMBER.asMatchPredicate());
    }
}
