package io.locker.spring.hold;

import io.locker.api.LockName;
import io.locker.internal.failure.Causes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends the deadlock in which a holder waits for a database connection while the waiters for its lock occupy the pool.
 * The holder has not begun its method yet, so it can release its locks, and queue again once it has a connection.
 *
 * <p>If each request took a connection before it waits, waiters that need none yet would fill the pool, and a routing
 * data source would choose its target too early.
 */
public final class PoolDeadlocks {
    /** A healthy pool answers much sooner, so that a holder rarely loses its turn without need. */
    private static final long GRACE_MILLIS = 500;

    /** Applies while the waiters that have starved one holder are still there, and will starve the next. */
    private static final long SHORT_GRACE_MILLIS = 10;

    /** How JDBC, Spring and Tomcat's pool report that no connection came. The libraries may be missing. */
    private static final Set<String> NO_CONNECTION = Set.of(
            "SQLTransientConnectionException",
            "CannotCreateTransactionException",
            "CannotGetJdbcConnectionException",
            "PoolExhaustedException");

    private final Executor executor;
    private final Map<LockName, Waiters> waiters = new ConcurrentHashMap<>();
    private final Set<ConnectingHolder> holders = ConcurrentHashMap.newKeySet();

    /** The threads that wait for one lock while they occupy a connection. */
    private record Waiters(int count, boolean starvedAHolder) {}

    /** Takes the executor that releases locks on behalf of their holders. */
    public PoolDeadlocks(Executor executor) {
        this.executor = executor;
    }

    public static boolean isLackOfConnection(Throwable failure) {
        return Causes.of(failure)
                .anyMatch(cause -> NO_CONNECTION.contains(cause.getClass().getSimpleName()));
    }

    public void connectedThreadWaits(LockName name) {
        waiters.merge(name, new Waiters(1, false), (all, one) -> new Waiters(all.count + 1, all.starvedAHolder));
        holders.stream().filter(holder -> holder.names.contains(name)).forEach(ConnectingHolder::watch);
    }

    public void connectedThreadStopsWaiting(LockName name) {
        waiters.computeIfPresent(
                name, (same, all) -> all.count == 1 ? null : new Waiters(all.count - 1, all.starvedAHolder));
    }

    public boolean hasConnectedWaiters(List<LockName> names) {
        return names.stream().anyMatch(waiters::containsKey);
    }

    /** Registers a holder that is about to ask for a connection. Another thread may run {@code release} meanwhile. */
    public ConnectingHolder connecting(List<LockName> names, Runnable release) {
        ConnectingHolder holder = new ConnectingHolder(names, release);
        holders.add(holder);
        if (hasConnectedWaiters(names)) {
            holder.watch();
        }
        return holder;
    }

    public final class ConnectingHolder {
        private final List<LockName> names;
        private final Runnable release;
        private final AtomicBoolean watched = new AtomicBoolean();
        private final CompletableFuture<Boolean> released = new CompletableFuture<>();

        private ConnectingHolder(List<LockName> names, Runnable release) {
            this.names = names;
            this.release = release;
        }

        private void watch() {
            if (!watched.getAndSet(true)) {
                boolean again = names.stream().map(waiters::get).anyMatch(all -> all != null && all.starvedAHolder);
                CompletableFuture.delayedExecutor(
                                again ? SHORT_GRACE_MILLIS : GRACE_MILLIS, TimeUnit.MILLISECONDS, executor)
                        .execute(this::releaseIfStarved);
            }
        }

        private void releaseIfStarved() {
            watched.set(false);
            if (hasConnectedWaiters(names) && holders.remove(this)) {
                names.forEach(name -> waiters.computeIfPresent(name, (same, all) -> new Waiters(all.count, true)));
                try {
                    release.run();
                } finally {
                    released.complete(true);
                }
            }
        }

        /** Ends the registration, and returns whether the locks have been released. Call it once. */
        public boolean end() {
            return !holders.remove(this) && released.join();
        }
    }
}
