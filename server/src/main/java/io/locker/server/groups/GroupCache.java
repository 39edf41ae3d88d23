package io.locker.server.groups;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A cache of the members of one directory's groups. It polls the directory in the background, so no client request
 * waits for it. If the directory fails, the last response applies until it expires; then the groups are empty.
 *
 * <p>Dropping the response at once would end holds in every outage, and keeping it forever would preserve revoked
 * rights.
 *
 * <p>Rights are checked on network threads, which must not block. Polling also means that nothing a client sends ever
 * reaches the directory.
 */
public final class GroupCache implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(GroupCache.class.getName());

    private final GroupDirectorySettings source;
    private final UserGroupDirectory directory;
    private final TimeSource time;
    private final Executor background;
    private final Runnable onChange;
    private final CompletableFuture<Boolean> firstLookUp = new CompletableFuture<>();
    private volatile Answer answer;
    private volatile String trouble = "";
    private volatile boolean closed;
    private volatile TimeSource.Timer nextLookUp = () -> {};
    private volatile TimeSource.Timer expiry = () -> {};

    private record Answer(Map<String, Set<String>> members, long expiresAt) {}

    GroupCache(
            GroupDirectorySettings source,
            UserGroupDirectory directory,
            TimeSource time,
            Executor background,
            Runnable onChange) {
        this.source = source;
        this.directory = directory;
        this.time = time;
        this.background = background;
        this.onChange = onChange;
        answer = new Answer(Map.of(), time.nanos());
    }

    /**
     * Starts polling a directory, until the cache is closed.
     *
     * @param onChange the action to run on a dedicated thread when the members may have changed
     */
    public static GroupCache start(GroupDirectorySettings source, Runnable onChange) {
        GroupCache cache =
                new GroupCache(source, source.directory(), TimeSource.system(), GroupCache::onNewThread, onChange);
        onNewThread(cache::refresh);
        return cache;
    }

    /** Runs a task on a new thread, so that a hanging look-up cannot delay the expiry. */
    private static void onNewThread(Runnable task) {
        DaemonThreads.start("locker-groups", task);
    }

    /** Waits until the first look-up has succeeded or failed, for ten seconds at most. */
    public void awaitFirstLookUp() {
        time.await(time.nanos() + UserGroupDirectory.TIMEOUT.toNanos(), firstLookUp);
    }

    /** Returns the current users of each group, without I/O. */
    public Map<String, Set<String>> members() {
        Answer last = answer;
        return time.nanos() - last.expiresAt() < 0 ? last.members() : Map.of();
    }

    void refresh() {
        try {
            accept(directory.members(source.groups()));
        } catch (IOException | RuntimeException e) {
            report("The group directory cannot be read; its last response is used until that response expires. detail="
                    + e);
        } finally {
            firstLookUp.complete(true);
            nextLookUp = later(time.nanos() + source.refresh().toNanos(), this::refresh);
        }
    }

    private void accept(Map<String, Set<String>> members) {
        Answer fresh =
                new Answer(Map.copyOf(members), time.nanos() + source.maxAge().toNanos());
        answer = fresh;
        expiry.cancel();
        expiry = later(fresh.expiresAt(), this::expire);
        Set<String> missing = new TreeSet<>(source.groups());
        missing.removeAll(members.keySet());
        report(
                missing.isEmpty()
                        ? ""
                        : "The group directory must contain exactly one group with each of these names." + " groups="
                                + missing);
        onChange.run();
    }

    private void expire() {
        report("The group directory's last response has expired, so its groups are treated as empty.");
        onChange.run();
    }

    private TimeSource.Timer later(long atNanos, Runnable task) {
        return time.at(atNanos, () -> {
            if (!closed) {
                background.execute(task);
            }
        });
    }

    /** Logs each problem once, and the recovery from it. An empty string means that there is no problem. */
    private void report(String now) {
        if (now.equals(trouble)) {
            return;
        }
        trouble = now;
        if (now.isEmpty()) {
            LOG.log(Level.INFO, "All groups can be read from the group directory again. address=" + source.address());
        } else {
            LOG.log(Level.ERROR, now + " address=" + source.address());
        }
    }

    /** Stops polling the directory. */
    @Override
    public void close() {
        closed = true;
        nextLookUp.cancel();
        expiry.cancel();
    }
}
