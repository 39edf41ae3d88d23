package io.locker.internal.holding;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.work.WorkRunner;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a framework is running under locks, and the steps by which every framework shuts down:
 *
 * <ol>
 *   <li>{@link #stop} refuses new ticks, and interrupts the leaders;
 *   <li>{@link #awaitCalls} lets the calls end before any bean is destroyed;
 *   <li>{@link #awaitStoppedCalls} gives some more time to those that a destroy method has stopped;
 *   <li>{@link #closeAfterLastCall} closes the client, but never under a running call.
 * </ol>
 *
 * <p>A call that only waits for its lock does not count, so it does not delay the shutdown. Thread-safe.
 *
 * <p>The shutdown waits for every locked call before any bean is destroyed. Locker cannot tell an endless loop from a
 * long call, and destroying beans under a call loses its work. A loop that only {@code @PreDestroy} stops merely ends
 * later.
 *
 * <p>A call that outlasts the shutdown keeps the client open, because the process can live on for longer than a lease.
 */
public final class RunningCalls {

    /** The default limit. With the time for stopped calls, it is below the 30 seconds that Kubernetes gives a pod. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

    /** The time beyond the limit for calls that a destroy method has stopped. */
    private static final long GRACE = 5_000_000_000L;

    private static final long SILENT_WAIT = 1_000_000_000L;

    /** How often a wait looks whether one of its calls is itself stopping the application. */
    private static final long POLL_INTERVAL = 100_000_000L;

    private final TimeSource time;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final Set<RunningCalls> children = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Long> deadline = new CompletableFuture<>();
    private final CompletableFuture<Long> endOfGrace = new CompletableFuture<>();
    private volatile Consumer<String> warnings =
            text -> System.getLogger("io.locker").log(Level.WARNING, text);
    private volatile @Nullable RunningCalls parent;

    /** Closes the client. It is null until the framework has reached that step. */
    private volatile @Nullable Runnable closer;

    @GuardedBy("this")
    private boolean closed;

    /** One running call. */
    public final class Call implements AutoCloseable {

        private final String name;
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private volatile @Nullable Thread thread = Thread.currentThread();
        private volatile boolean needsLock = true;

        private Call(String name) {
            this.name = name;
        }

        /** Notes that the call continues without the thread that began it. */
        public void detach() {
            thread = null;
        }

        /** A call that itself stops the application cannot end before the shutdown does. */
        private boolean awaitsShutdown() {
            Thread running = thread;
            return running != null && (running.equals(Thread.currentThread()) || WorkRunner.isExiting(running));
        }

        /** Ends the call, without blocking. Repeating this has no effect. */
        @Override
        public void close() {
            calls.remove(this);
            ended.complete(true);
            callEnded();
        }
    }

    /** Creates an instance without calls. */
    public RunningCalls(TimeSource time) {
        this.time = time;
    }

    /**
     * Begins a call that has just got its lock. That is allowed during the shutdown, because requests and destroy
     * methods may still need locks.
     *
     * @throws BackendUnavailableException if the client is being closed, which may release the lock
     */
    public Call begin(String name) {
        Call call = register(name);
        if (isClientClosed()) {
            call.close();
            throw new BackendUnavailableException(
                    "The application has shut down, so the method was not called. name=" + name, null);
        }
        return call;
    }

    /** Begins a tick or a lead, or returns nothing if it must be left to the other instances. */
    public Optional<Call> beginTick(String name) {
        Call call = register(name);
        if (isStopping()) {
            call.close();
            return Optional.empty();
        }
        return Optional.of(call);
    }

    /** A call is registered before it reads the state, so either it sees the shutdown, or the shutdown sees it. */
    private Call register(String name) {
        Call call = new Call(name);
        calls.add(call);
        return call;
    }

    /** Lets the shutdown wait, within its limit, for a write that a call has left behind. It needs no lock. */
    public void awaitAtShutdown(CompletableFuture<?> write) {
        Call call = new Call("a job's record");
        call.needsLock = false;
        call.detach();
        calls.add(call);
        CompletableFuture<?> _ = write.whenComplete((result, failure) -> call.close());
    }

    /** Replaces the JDK's logger, whose handlers a shutdown hook may already have removed. */
    public void warnThrough(Consumer<String> logger) {
        warnings = logger;
    }

    /** Also waits for the calls of a child container that uses the same client. */
    public void include(RunningCalls child) {
        child.parent = this;
        children.add(child);
    }

    /** Returns whether the shutdown has begun. */
    public boolean isStopping() {
        return deadline.isDone();
    }

    /** Runs an action on the thread that begins the shutdown, or at once if it has begun. */
    public void whenStopping(Runnable action) {
        CompletableFuture<?> _ = deadline.thenRun(action);
    }

    /** Begins the shutdown. The limit counts from the first call of this method. */
    public void stop(Duration limit) {
        spareCallOfCurrentThread();
        deadline.complete(time.nanos() + limit.toNanos());
    }

    /** A call that is itself stopping the application has yet to destroy the beans. */
    private void spareCallOfCurrentThread() {
        if (all().anyMatch(call -> Thread.currentThread().equals(call.thread))) {
            WorkRunner.spareCurrentThread();
        }
    }

    /** Returns whether no call runs, other than one that is itself stopping the application. */
    public boolean isIdle() {
        return awaited(call -> call.needsLock).isEmpty();
    }

    /** Waits until no call runs, or the limit has passed. Does nothing before the shutdown has begun. */
    public void awaitCalls() {
        if (!isStopping()) {
            return;
        }
        long end = deadline.join();
        long now = time.nanos();
        List<Call> left = awaitUntil(now + Math.min(end - now, SILENT_WAIT), call -> true);
        if (!left.isEmpty() && end - time.nanos() > 0) {
            warnings.accept("The shutdown is waiting for locked methods to end, until locker.shutdown-timeout has"
                    + " passed. @PreDestroy methods run only afterwards, so stop a loop on ContextClosedEvent in"
                    + " Spring, or on ShutdownEvent in Quarkus. names=" + namesOf(left) + " secondsLeft="
                    + Duration.ofNanos(end - time.nanos()).toSeconds());
            awaitUntil(end, call -> true);
        }
    }

    /** Waits like {@link #awaitCalls}, and then for up to five seconds, which all calls of this method share. */
    public void awaitStoppedCalls() {
        awaitCalls();
        if (isStopping() && !isIdle()) {
            endOfGrace.complete(time.nanos() + GRACE);
            awaitUntil(endOfGrace.join(), call -> call.needsLock);
        }
    }

    /** Returns the calls that have not ended in time. */
    private List<Call> awaitUntil(long end, Predicate<Call> which) {
        List<Call> left = awaited(which);
        for (long now = time.nanos(); !left.isEmpty() && end - now > 0; now = time.nanos()) {
            time.await(
                    now + Math.min(end - now, POLL_INTERVAL),
                    CompletableFuture.allOf(
                            left.stream().map(call -> call.ended).toArray(CompletableFuture<?>[]::new)));
            left = awaited(which);
        }
        return left;
    }

    private List<Call> awaited(Predicate<Call> which) {
        return all().filter(call -> which.test(call) && !call.awaitsShutdown()).toList();
    }

    private Stream<Call> all() {
        return Stream.concat(calls.stream(), children.stream().flatMap(RunningCalls::all));
    }

    private static List<String> namesOf(List<Call> calls) {
        return calls.stream().map(call -> call.name).distinct().limit(20).toList();
    }

    /**
     * Closes the client on this thread if no call runs. Otherwise returns at once, and the client stays open until the
     * last call has ended, because the process may live on for longer than a lease. The action runs at most once.
     */
    public void closeAfterLastCall(Runnable closeClient) {
        all().filter(Call::awaitsShutdown).forEach(call -> call.needsLock = false);
        spareCallOfCurrentThread();
        closer = closeClient;
        if (tryMarkAsClosed()) {
            WorkRunner.closeApplication(closeClient);
            return;
        }
        List<String> names = namesOf(awaited(call -> call.needsLock));
        if (!names.isEmpty()) {
            warnings.accept("Locked methods are still running at the end of the shutdown. They keep their locks until"
                    + " they end; if the process ends first, the locks stay taken until the lease expires. Stop them"
                    + " sooner, or raise locker.shutdown-timeout. names=" + names);
        }
    }

    /** A call may end on an event loop, or on a thread of the client, and closing blocks. */
    private void callEnded() {
        for (RunningCalls owner = this; owner != null; owner = owner.parent) {
            Runnable closeClient = owner.closer;
            if (closeClient != null && owner.tryMarkAsClosed()) {
                DaemonThreads.start("locker-close", closeClient);
            }
        }
    }

    private synchronized boolean tryMarkAsClosed() {
        if (closed || all().anyMatch(call -> call.needsLock)) {
            return false;
        }
        closed = true;
        return true;
    }

    private synchronized boolean isMarkedAsClosed() {
        return closed;
    }

    /** Takes no mutex until the last step of the shutdown. */
    private boolean isClientClosed() {
        RunningCalls owner = parent;
        return (closer != null && isMarkedAsClosed()) || (owner != null && owner.isClientClosed());
    }
}
