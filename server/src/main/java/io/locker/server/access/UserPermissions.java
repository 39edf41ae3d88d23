package io.locker.server.access;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The permissions of one user, whether granted directly or through a group. */
final class UserPermissions {
    /** The permissions of a user that no rule names. */
    static final UserPermissions NONE = new UserPermissions(Map.of());

    private final Map<Permission, List<NamePattern>> allowed;

    private UserPermissions(Map<Permission, List<NamePattern>> allowed) {
        this.allowed = allowed;
    }

    /** Collects permissions in any order. */
    static final class Builder {
        private final Map<Permission, List<NamePattern>> allowed = new EnumMap<>(Permission.class);

        void add(Permission verb, NamePattern names) {
            verb.includes()
                    .forEach(one -> allowed.computeIfAbsent(one, none -> new ArrayList<>())
                            .add(names));
        }

        UserPermissions build() {
            Map<Permission, List<NamePattern>> copy = new EnumMap<>(Permission.class);
            allowed.forEach((verb, names) -> copy.put(verb, widest(names)));
            return new UserPermissions(copy);
        }

        /** Removes patterns that other patterns cover, so that no name is matched twice. */
        private static List<NamePattern> widest(List<NamePattern> names) {
            List<NamePattern> all = names.stream().distinct().toList();
            return all.stream()
                    .filter(one -> all.stream().noneMatch(other -> !other.equals(one) && other.covers(one)))
                    .toList();
        }
    }

    /** Returns whether the user has no permissions at all. */
    boolean isNone() {
        return allowed.isEmpty();
    }

    /** Returns whether the user has the given permission for at least one name. */
    boolean mayAnywhere(Permission verb) {
        return allowed.containsKey(verb);
    }

    boolean may(Permission verb, String name) {
        for (NamePattern names : names(verb)) {
            if (names.matches(name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the user may acquire every name that it may share, so that no check per lock is needed. */
    boolean acquiresAllItShares() {
        return names(Permission.SHARE).stream()
                .allMatch(shared -> names(Permission.ACQUIRE).stream().anyMatch(names -> names.covers(shared)));
    }

    /** Returns disjoint patterns for the names with the given prefix for which the user has the permission. */
    List<NamePattern> within(Permission verb, String prefix) {
        return names(verb).stream()
                .flatMap(names -> names.within(prefix).stream())
                .distinct()
                .toList();
    }

    private List<NamePattern> names(Permission verb) {
        return allowed.getOrDefault(verb, List.of());
    }
}
