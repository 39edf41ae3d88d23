package io.locker.versioned;

import io.locker.spi.VersionedStore.Item;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks each write that a server applies to the key of a lock. It reads the stored format by itself. */
final class VersionedHistoryCheck {
    private final MemoryVersionedServer server;
    private final Map<String, Long> highest = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private int recreations;

    /** A lock's value, whose revision is 0 if it has no document. */
    private record Stored(long revision, long replaces, List<String> requests) {
        static Stored of(@Nullable Item item) {
            List<String> lines = item == null ? List.of() : item.value().lines().toList();
            List<String> requests =
                    lines.stream().filter(line -> line.startsWith("request")).toList();
            if (lines.size() < 2 || !lines.get(1).startsWith("document ")) {
                return new Stored(0, 0, requests);
            }
            long replaces = Long.parseLong(lines.get(2).substring("replaces=".length()));
            return new Stored(Long.parseLong(lines.get(0).split(" ", -1)[3]), replaces, requests);
        }
    }

    VersionedHistoryCheck(MemoryVersionedServer server) {
        this.server = server;
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns how often a key was created again after it had had a document. */
    int recreations() {
        return recreations;
    }

    /** Applies a write, and checks what it has changed. */
    <T> T around(String key, Supplier<T> write) {
        Item before = server.items().get(key);
        T result = write.get();
        Item after = server.items().get(key);
        recreations += before == null && after != null && highest.containsKey(key) ? 1 : 0;
        Stored old = Stored.of(before);
        Stored next = Stored.of(after);
        require(after != null || old.equals(Stored.of(null)), "A lock in use was deleted.", key);
        require(Set.copyOf(next.requests).size() == next.requests.size(), "A request was posted twice.", key);
        if (next.revision != 0 && next.revision != old.revision) {
            require(next.revision > highest.getOrDefault(key, 0L), "A revision did not rise.", key);
            require(next.replaces == old.revision, "A swap replaced a document that it did not expect.", key);
            highest.merge(key, next.revision, Math::max);
        }
        return result;
    }

    private void require(boolean holds, String violation, String key) {
        if (!holds) {
            violations.add(violation + " key=" + key);
        }
    }
}
