package io.locker.internal.holding;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a framework is running under locks, and the order in which every framework shuts down: {@link #stop}
 * refuses new ticks, {@link #await} lets the calls end, and {@link #finish} says whether locks may be released.
 *
 * <p>A call that only waits for its lock does not count, so it does not delay the shutdown. Thread-safe.
 */
public final class RunningCalls {

    /** The default limit, which leaves time to close within the 30 seconds that Kubernetes gives a pod. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

    /** The time for a call that the container has interrupted just before it closes the client. */
    private static final long LAST_WAIT = 1_000_000_000L;

    private final TimeSource time;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final Set<RunningCalls> children = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Long> deadline = new CompletableFuture<>();
    private final Set<CompletableFuture<?>> writes = ConcurrentHashMap.newKeySet();
    private volatile boolean finished;

    /** One running call. */
    public final class Call implements AutoCloseable {

        private final String name;
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private volatile @Nullable Thread thread = Thread.currentThread();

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
            return running != null
                    && (running.equals(Thread.currentThread())
                            || Arrays.stream(running.getStackTrace()).anyMatch(RunningCalls::isExit));
        }

        /** Ends the call. Repeating this has no effect. */
        @Override
        public void close() {
            calls.remove(this);
            ended.complete(true);
        }
    }

    /** Creates an instance without calls. */
    public RunningCalls(TimeSource time) {
        this.time = time;
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit");
    }

    /**
     * Begins a call that has just got its lock. That is allowed during the shutdown, because requests and destroy
     * methods may still need locks.
     *
     * @throws BackendUnavailableException if the client is being closed, which may release the lock
     */
    public Call begin(String name) {
        Call call = register(name);
        if (finished) {
            call.close();
            throw new BackendUnavailableException(
                    "The application has shut down, so the method was not called. name=" + name, null);
        }
        return call;
    }

    /** Begins an attempt to run a tick, or returns nothing if the tick must be left to the other instances. */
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
    @SuppressWarnings("CollectionUndefinedEquality") // a future equals only itself
    public void awaitAtShutdown(CompletableFuture<?> write) {
        writes.add(write);
        CompletableFuture<?> unused = write.thenRun(() -> writes.remove(write));
    }

    /** Also waits for the calls of a child container that uses the same client. */
    public void include(RunningCalls child) {
        children.add(child);
    }

    /** Returns whether the shutdown has begun. */
    public boolean isStopping() {
        return deadline.isDone();
    }

    /** Begins the shutdown. The limit counts from the first call of this method. */
    public void stop(Duration limit) {
        deadline.complete(time.nanos() + limit.toNanos());
    }

    /** Waits until no call runs, or the limit has passed. Does not wait unless the shutdown has begun. */
    public void await() {
        long end = deadline.getNow(time.nanos());
        awaitUntil(end);
        boolean unused = time.await(end, CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)));
    }

    private void awaitUntil(long end) {
        List<Call> running = running();
        while (!running.isEmpty() && end - time.nanos() > 0) {
            boolean unused = time.await(
                    end,
                    CompletableFuture.allOf(
                            running.stream().map(call -> call.ended).toArray(CompletableFuture<?>[]::new)));
            running = running();
        }
    }

    private List<Call> running() {
        return Stream.concat(
                        calls.stream().filter(call -> !call.awaitsShutdown()),
                        children.stream().flatMap(child -> child.running().stream()))
                .toList();
    }

    /**
     * Waits for the calls, and refuses further ones.
     *
     * @return true if the client may be closed; false if a call still runs, so that the client must be abandoned
     */
    public boolean finish() {
        await();
        finished = true;
        awaitUntil(time.nanos() + LAST_WAIT);
        List<String> names =
                running().stream().map(call -> call.name).distinct().limit(20).toList();
        if (!names.isEmpty()) {
            System.getLogger("io.locker")
                    .log(
                            Level.WARNING,
                            "Locked methods are still running at the end of the shutdown. Their holds are lost, and"
                                    + " their locks stay taken until the lease expires; raise locker.shutdown-timeout"
                                    + " to let them finish. names=" + names);
        }
        return names.isEmpty();
    }
}
