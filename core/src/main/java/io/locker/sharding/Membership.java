package io.locker.sharding;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member's hold of the group's membership lock, which entitles it to a quota. Only the member's thread uses it.
 *
 * <p>A dead member stays listed for its lease. If each run of a crashing program joined at once, the dead runs would
 * crowd out the healthy members. So a member first waits until those with its name have left, or have outlived a lease.
 */
final class Membership {
    /** The client of each running member, by id. A namesake in the same client is no earlier run. */
    private static final Map<String, ShardClient> RUNNING = new ConcurrentHashMap<>();

    private final LockShardGroup group;
    private final ShardClient client;
    private final AcquireOptions options;
    private final Consumer<Hold> release;
    private @Nullable Hold hold;
    private @Nullable List<String> namesakes;
    private long namesakesAliveAt;

    /** Creates the membership of the id that is the purpose in {@code options}. */
    Membership(LockShardGroup group, AcquireOptions options, Consumer<Hold> release) {
        this.group = group;
        this.options = options;
        this.release = release;
        client = group.client();
        RUNNING.put(options.purpose(), client);
    }

    /** Returns whether the group lists a member that may be an earlier run of this one. */
    boolean awaitsEarlierRun() {
        if (namesakes == null) {
            namesakes = group.memberIds().stream().filter(this::mayBeEarlierRun).toList();
            namesakesAliveAt = client.time().nanos()
                    + options.lease().orElse(client.lease()).toNanos()
                    + client.capabilities().lookAgain().toNanos();
        } else if (!namesakes.isEmpty()
                && (client.time().nanos() - namesakesAliveAt > 0
                        || Collections.disjoint(namesakes, group.memberIds()))) {
            namesakes = List.of();
        }
        return !namesakes.isEmpty();
    }

    private boolean mayBeEarlierRun(String id) {
        return LockShardGroup.nameOf(id).equals(LockShardGroup.nameOf(options.purpose()))
                && !client.equals(RUNNING.get(id));
    }

    /** Tries to join, unless the member has a valid hold. */
    void join() {
        if (hold == null || !hold.isValid()) {
            leave();
            hold = group.membershipLock().tryAcquire(options).orElse(null);
        }
    }

    /** Gives up the quota until the next {@link #join}. */
    void leave() {
        if (hold != null) {
            release.accept(hold);
            hold = null;
        }
    }

    /** Leaves for good. */
    void close() {
        RUNNING.remove(options.purpose());
        leave();
    }
}
