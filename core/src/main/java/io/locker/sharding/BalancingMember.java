package io.locker.sharding;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.api.ShardMember;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.Backoff;
import io.locker.internal.failure.RetryPolicy;
import io.locker.sharding.StartBackoff.Starts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member that polls the list of members, derives its quota from it, and gives up or acquires shards until it meets
 * the quota. The quotas add up to the number of shards, so the group needs no coordinator. A stale list can only upset
 * the balance, because the locks decide who owns a shard.
 */
final class BalancingMember implements ShardMember {
    /** How many shards a scan reads before the member checks its quota again. */
    private static final int PAGE = 100;

    private static final long MIN_WORK_LIMIT = TimeUnit.SECONDS.toNanos(30);

    private final LockShardGroup group;
    private final ShardClient client;
    private final AcquireOptions options;
    private final ShardWarnings warnings;
    private final ShardWorkers workers;
    private final HeldShards held;
    private final long interval;
    private final long workLimit;
    private final CompletableFuture<@Nullable Void> gone = new CompletableFuture<>();
    private volatile CompletableFuture<@Nullable Void> wakeUp = new CompletableFuture<>();
    private volatile boolean closed;

    // Only the member's thread uses the fields below.
    private final Deque<String> unscanned = new ArrayDeque<>();
    private final Membership membership;
    private final StartBackoff backoff;
    private List<String> members = List.of();
    private int fruitlessScans;

    /** Creates a member whose id is the purpose in {@code options}. */
    BalancingMember(LockShardGroup group, AcquireOptions options, Function<ShardWarnings, ShardWorkers> newWorkers) {
        this.group = group;
        this.options = options;
        client = group.client();
        warnings = new ShardWarnings(client.time(), "group=" + group.name() + " member=" + options.purpose());
        workers = newWorkers.apply(warnings);
        held = new HeldShards(client.time());
        interval = client.capabilities().lookAgain().toNanos();
        workLimit =
                Math.max(MIN_WORK_LIMIT, options.lease().orElse(client.lease()).toNanos());
        membership = new Membership(group, options, held::release);
        backoff = new StartBackoff(client.time(), interval);
    }

    /** The oldest members take the remainder. So a join raises no other quota, and a departure lowers none. */
    static int quota(int shards, int members, int rank) {
        return shards / members + (rank < shards % members ? 1 : 0);
    }

    ShardMember start() {
        DaemonThreads.start("locker-shards", this::run);
        return this;
    }

    private boolean isLeaving() {
        return closed || client.isClosed();
    }

    private void run() {
        try {
            while (!isLeaving()) {
                try {
                    pause(balance());
                } catch (RuntimeException failure) {
                    if (!isLeaving()) {
                        warnings.warn("A member failed to balance its shards, and will retry.", null, failure);
                    }
                    pause(RetryPolicy.isRefusal(failure) ? RetryPolicy.PAUSE_AFTER_REFUSAL.toNanos() : interval);
                }
            }
        } finally {
            leave();
        }
    }

    /** Takes one step towards the quota, and returns the nanoseconds until the next step. */
    private long balance() {
        if (workers.isOverdue(workLimit)) {
            warnOfOverdueWork();
            if (workers.startsInTurn()) {
                membership.leave();
                held.revokeAtOnce();
                return interval;
            }
        }
        held.trimTo(Integer.MAX_VALUE); // Reports losses even if the following requests fail.
        if (membership.awaitsEarlierRun()) {
            return interval;
        }
        backoff.update(workers.starts());
        if (backoff.staysOut()) {
            return stayOut();
        }
        membership.join();
        refreshMembers();
        int rank = members.indexOf(options.purpose());
        if (rank < 0) {
            warnings.warn("A member does not hold the group's membership lock, and will retry.", null, null);
            membership.leave();
            return interval;
        }
        int quota = quota(group.shards().size(), members.size(), rank);
        int missing = quota - held.trimTo(quota);
        if (missing == 0) {
            unscanned.clear();
            return interval;
        }
        return acquire(missing);
    }

    /** Keeps the shards that work, and leaves the rest to the others. Still tries a shard that none of them takes. */
    private long stayOut() {
        membership.leave();
        held.dropUnstarted();
        warnings.warn(
                "The work on shards keeps failing to start, so the member has left its quota to the others.",
                null,
                null);
        refreshMembers();
        return acquire(1);
    }

    private void refreshMembers() {
        List<String> current = group.memberIds();
        if (!current.equals(members)) {
            members = current;
            fruitlessScans = 0;
        }
    }

    /** Scans a page for free shards, and returns the nanoseconds until the next step. */
    private long acquire(int missing) {
        Starts before = workers.starts();
        if (!workers.awaitReady(interval) || !workers.starts().equals(before)) {
            return 0; // Further shards would only wait for the listener, or fail as the last one did.
        }
        backoff.update(before);
        if (!backoff.mayStart()) {
            return interval;
        }
        acquireFrom(nextPage(), backoff.isFailing() ? 1 : missing);
        return unscanned.isEmpty() ? new Backoff(interval, 4 * interval).delay(Math.max(1, fruitlessScans++)) : 0;
    }

    /** Each scan has a random order, so that members rarely compete for the same shard. */
    private List<String> nextPage() {
        if (unscanned.isEmpty()) {
            List<String> others = new ArrayList<>(group.shards());
            others.removeIf(held::contains);
            Collections.shuffle(others);
            unscanned.addAll(others);
        }
        List<String> page = new ArrayList<>();
        while (page.size() < PAGE && !unscanned.isEmpty()) {
            page.add(unscanned.remove());
        }
        return page;
    }

    /** Also tries the shards of former members, because a try removes a dead holder. */
    private void acquireFrom(List<String> page, int missing) {
        Map<String, String> owners = group.ownerIds(page);
        int acquired = 0;
        for (String shard : page) {
            if (acquired == missing || isLeaving()) {
                return;
            }
            if (!members.contains(owners.getOrDefault(shard, ""))) {
                Optional<Hold> hold = group.lock(shard).tryAcquire(options);
                if (hold.isPresent()) {
                    held.add(workers.newWork(new OwnedShard(shard, hold.get())));
                    acquired++;
                    fruitlessScans = 0;
                }
            }
        }
    }

    private void pause(long nanos) {
        wakeUp = new CompletableFuture<>(); // A reused future would retain a callback from every pause.
        if (!isLeaving()) {
            client.time().await(client.time().nanos() + nanos, wakeUp);
        }
    }

    /** Ends the membership first, so that the others take each shard as soon as it is free. */
    private void leave() {
        try {
            membership.close();
            held.trimTo(0);
            while (!held.isEmpty() && !workers.isOverdue(workLimit)) {
                held.awaitDrops(interval);
            }
            if (!held.isEmpty()) {
                warnOfOverdueWork();
                held.revokeAtOnce();
            }
            held.awaitReleases(client.requestTimeout());
        } finally {
            gone.complete(null);
        }
    }

    private void warnOfOverdueWork() {
        warnings.warn(
                "A shard's listener or body did not return in time, and keeps its shard until it does.", null, null);
    }

    @Override
    public List<OwnedShard> owned() {
        return held.owned();
    }

    @Override
    public Optional<OwnedShard> shard(String name) {
        return held.owned(Objects.requireNonNull(name, "name"));
    }

    @Override
    public void close() {
        closed = true;
        wakeUp.complete(null);
        if (!workers.isWorkerThread()) {
            gone.join();
        }
    }

    @Override
    public String toString() {
        return "ShardMember[group=" + group.name() + " member=" + options.purpose() + "]";
    }
}
