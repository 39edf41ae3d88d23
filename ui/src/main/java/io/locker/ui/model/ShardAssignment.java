package io.locker.ui.model;

import io.locker.ui.model.ObservedLock.Holder;
import io.locker.ui.model.ObservedLock.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A shard group, and its members by name with their shards. The backend has no record of unowned shards. */
public record ShardAssignment(String name, List<Member> members) {
    private static final String SHARDS = "/shards/";

    /** A member with the name under which it joined, and its shards. */
    public record Member(String name, Claimant who, List<String> shards) {}

    static List<ShardAssignment> of(List<ObservedLock> locks) {
        Map<String, Map<String, Member>> groups = new TreeMap<>();
        for (ObservedLock lock : locks) {
            if (lock.kind() != Kind.MEMBERS && lock.kind() != Kind.SHARD) {
                continue;
            }
            String name = lock.name().value();
            int end = lock.kind() == Kind.MEMBERS ? name.lastIndexOf('/') : name.lastIndexOf(SHARDS);
            Map<String, Member> members = groups.computeIfAbsent(name.substring(0, end), group -> new TreeMap<>());
            for (Holder holder : lock.holders()) {
                Member member = members.computeIfAbsent(
                        holder.who().purpose(),
                        id -> new Member(id.substring(0, id.lastIndexOf(' ')), holder.who(), new ArrayList<>()));
                if (lock.kind() == Kind.SHARD) {
                    member.shards().add(name.substring(end + SHARDS.length()));
                }
            }
        }
        Comparator<String> numbersInOrder =
                Comparator.comparingInt(String::length).thenComparing(shard -> shard);
        groups.values()
                .forEach(members ->
                        members.values().forEach(member -> member.shards().sort(numbersInOrder)));
        return groups.entrySet().stream()
                .map(group -> new ShardAssignment(
                        group.getKey(), List.copyOf(group.getValue().values())))
                .toList();
    }

    /** Returns the number of shards that have an owner. */
    public int owned() {
        return members.stream().mapToInt(member -> member.shards().size()).sum();
    }
}
