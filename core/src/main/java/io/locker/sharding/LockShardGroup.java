package io.locker.sharding;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.ShardGroup;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * A shard group made of locks. Each member holds {@code GROUP/members} in shared mode, and {@code GROUP/shards/SHARD}
 * in update mode for each of its shards. The purpose of these holds is the member's id: its name, a space and a random
 * suffix.
 */
public final class LockShardGroup implements ShardGroup {
    private static final int MAX_MEMBER_NAME = 150;

    private final ShardClient client;
    private final LockName name;
    private final List<String> shards;
    private final AcquireOptions options;

    private LockShardGroup(ShardClient client, LockName name, List<String> shards, AcquireOptions options) {
        this.client = client;
        this.name = name;
        this.shards = shards;
        this.options = options;
    }

    /** Validates the names and creates a group. No I/O. */
    public static ShardGroup of(ShardClient client, LockName name, Collection<String> shards) {
        LockShardGroup group = new LockShardGroup(client, name, List.copyOf(shards), AcquireOptions.defaults());
        if (group.shards.isEmpty()) {
            throw new IllegalArgumentException("A group must have at least one shard. group=" + name);
        }
        Set<LockName> locks = new HashSet<>();
        for (String shard : group.shards) {
            if (shard.isEmpty() || !locks.add(group.lockName(shard))) {
                throw new IllegalArgumentException(
                        "The name of a shard must be unique and not empty. group=" + name + " shard=" + shard);
            }
        }
        return group;
    }

    @Override
    public ShardGroup withLease(Duration lease) {
        return new LockShardGroup(client, name, shards, options.lease(lease));
    }

    @Override
    public ShardMember join(String member, Body body) {
        Objects.requireNonNull(body, "body");
        return start(member, warnings -> new ShardBodies(body, client.time(), warnings));
    }

    @Override
    public ShardMember join(String member, ShardListener listener) {
        Objects.requireNonNull(listener, "listener");
        return start(member, warnings -> new ListenerCalls(listener, client.time(), warnings));
    }

    private ShardMember start(String member, Function<ShardWarnings, ShardWorkers> newWorkers) {
        Objects.requireNonNull(member, "member");
        if (member.isBlank() || member.length() > MAX_MEMBER_NAME) {
            throw new IllegalArgumentException(
                    "The name of a member must have 1 to 150 characters and not be blank. group=" + name + " length="
                            + member.length());
        }
        if (client.isClosed()) {
            throw new IllegalStateException("The client is closed. group=" + name);
        }
        String id = member + " " + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
        return new BalancingMember(this, options.purpose(id), newWorkers).start();
    }

    @Override
    public Map<String, String> owners() {
        Map<String, String> owners = ownerIds(shards);
        owners.replaceAll((shard, id) -> nameOf(id));
        return Collections.unmodifiableMap(owners);
    }

    /** Returns the name under which the member with an id has joined. */
    static String nameOf(String id) {
        return id.replaceFirst(" [0-9a-f]{16}$", "");
    }

    /** Reads the owner's id for those of the given shards that have one. */
    Map<String, String> ownerIds(List<String> some) {
        Iterator<LockInfo> states =
                client.inspectAll(some.stream().map(this::lockName).toList()).iterator();
        Map<String, String> owners = new LinkedHashMap<>();
        for (String shard : some) {
            holderIds(states.next(), LockMode.UPDATE).forEach(id -> owners.put(shard, id));
        }
        return owners;
    }

    /** Reads the ids of the members, oldest first. */
    List<String> memberIds() {
        return holderIds(membershipLock().inspect(), LockMode.SHARED);
    }

    private static List<String> holderIds(LockInfo lock, LockMode mode) {
        return lock.holders().stream()
                .filter(holder ->
                        holder.share().mode() == mode && !holder.grant().released())
                .sorted(Comparator.comparing(LockInfo.Holder::token).thenComparing(LockInfo.Holder::purpose))
                .map(LockInfo.Holder::purpose)
                .toList();
    }

    DistributedLock membershipLock() {
        return client.lock(name, new LockName(name.value() + "/members"), LockMode.SHARED);
    }

    /** In update mode, unlike in exclusive mode, two members in one process never share a claim. */
    DistributedLock lock(String shard) {
        return client.lock(name, lockName(shard), LockMode.UPDATE);
    }

    private LockName lockName(String shard) {
        return new LockName(name.value() + "/shards/" + shard);
    }

    ShardClient client() {
        return client;
    }

    LockName name() {
        return name;
    }

    List<String> shards() {
        return shards;
    }

    @Override
    public String toString() {
        return "ShardGroup[name=" + name + " shards=" + shards.size() + "]";
    }
}
