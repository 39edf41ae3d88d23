package io.locker.server.access;

import io.locker.internal.text.UserFile;
import io.locker.server.groups.GroupCache;
import io.locker.server.groups.GroupDirectorySettings;
import io.locker.server.tls.WatchedFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Maintains the current rules and tokens: the contents of the files, plus the group members from directories. */
final class PolicyWatcher implements AutoCloseable {
    private final WatchedFiles<Policy> files;
    private final Runnable onChange;
    /** Held while the files are loaded, which may wait for a directory. Acquired before {@code resolving}. */
    private final Object loading = new Object();
    /** Held while the policy is assembled, which does no I/O. */
    private final Object resolving = new Object();

    private volatile Loaded loaded;
    private volatile Policy current;
    private volatile boolean closed;

    /** A consistent pair of rules and tokens. */
    record Policy(AccessRules rules, AuthenticationTokens tokens) {

        static Policy of(List<Path> paths, List<byte[]> contents) {
            return new Policy(
                    parse(paths.getFirst(), contents.getFirst(), AccessRules::parse),
                    paths.size() < 2
                            ? AuthenticationTokens.parse("")
                            : parse(paths.get(1), contents.get(1), AuthenticationTokens::parse));
        }

        private static <T> T parse(Path file, byte[] contents, Function<String, T> parser) {
            try {
                return parser.apply(UserFile.decode(contents));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(e.getMessage() + " file=" + file, e);
            }
        }
    }

    /** The contents of the files, with a cache for each directory that they name. */
    private record Loaded(Policy written, Map<GroupDirectorySettings, GroupCache> caches) {}

    /** Reads the files and queries their directories; throws IllegalArgumentException if a file cannot be read. */
    PolicyWatcher(AccessFiles access, Duration every, Runnable onChange) {
        this.onChange = onChange;
        files = open(access, every);
        current = files.value();
        loaded = new Loaded(current, Map.of());
        files.onChange(fresh -> load());
        load();
    }

    /** Reads the files without querying a directory; throws IllegalArgumentException if they cannot be read. */
    static WatchedFiles<Policy> open(AccessFiles access, Duration every) {
        List<Path> paths = new ArrayList<>(List.of(access.rules()));
        access.tokens().ifPresent(paths::add);
        return WatchedFiles.open("access control", paths, contents -> Policy.of(paths, contents), every);
    }

    Policy value() {
        return current;
    }

    /** Queries new directories before new rules apply, so that members keep their access when a group moves. */
    private void load() {
        synchronized (loading) {
            Policy written = files.value();
            Map<GroupDirectorySettings, GroupCache> old = new HashMap<>(loaded.caches());
            Map<GroupDirectorySettings, GroupCache> caches = new HashMap<>();
            for (GroupDirectorySettings source : written.rules().directories()) {
                GroupCache kept = old.remove(source);
                caches.put(source, kept != null ? kept : GroupCache.start(source, this::resolve));
            }
            caches.values().forEach(GroupCache::awaitFirstLookUp);
            loaded = new Loaded(written, caches);
            old.values().forEach(GroupCache::close);
        }
        if (closed) {
            close();
        } else {
            resolve();
        }
    }

    private void resolve() {
        synchronized (resolving) {
            Loaded now = loaded;
            AccessRules rules = now.written().rules();
            for (GroupCache cache : now.caches().values()) {
                rules = rules.withMembers(cache.members());
            }
            current = new Policy(rules, now.written().tokens());
        }
        onChange.run();
    }

    @Override
    public void close() {
        closed = true;
        files.close();
        loaded.caches().values().forEach(GroupCache::close);
    }
}
