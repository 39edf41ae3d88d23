package io.locker.ui.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The locks whose names have the same next part, as the files of a directory do. A part ends with a slash or a colon.
 *
 * @param name the common prefix, or the name of a lock that has no further separator
 * @param isPrefix whether the name is a prefix
 * @param waiters the number of blocked waiters
 * @param longestWait the start of the longest wait
 */
public record PrefixGroup(
        String name, boolean isPrefix, List<ObservedLock> locks, int waiters, Optional<Since> longestWait) {

    /** Groups locks whose names begin with the parent. The groups are in the order of their first locks. */
    public static List<PrefixGroup> of(List<ObservedLock> locks, String parent) {
        Map<String, List<ObservedLock>> groups = new LinkedHashMap<>();
        for (ObservedLock lock : locks) {
            groups.computeIfAbsent(prefix(lock.name().value(), parent.length()), prefix -> new ArrayList<>())
                    .add(lock);
        }
        return groups.entrySet().stream()
                .map(group -> group(group.getKey(), group.getValue()))
                .toList();
    }

    private static String prefix(String name, int from) {
        for (int i = from; i < name.length(); i++) {
            if (name.charAt(i) == '/' || name.charAt(i) == ':') {
                return name.substring(0, i + 1);
            }
        }
        return name;
    }

    private static PrefixGroup group(String name, List<ObservedLock> locks) {
        return new PrefixGroup(
                name,
                locks.size() > 1 || !locks.getFirst().name().value().equals(name),
                locks,
                locks.stream().mapToInt(lock -> lock.blocked().size()).sum(),
                locks.stream().flatMap(lock -> lock.longestWait().stream()).min(Comparator.naturalOrder()));
    }
}
