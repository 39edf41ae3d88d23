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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a framework is running under locks, and the order in which every framework shuts down: {@link #stop}
 * refuses new ticks, {@link #await} lets the calls end, and {@link #finish} says whether locks may be released. A job
 * or request ends by itself, and so does a method that has ended once. Any other call may be a loop that only a destroy
 * method stops, or a future that never ends.
 *
 * <p>A call that only waits for its lock does not count, so it does not delay the shutdown. Thread-safe.
 */
public final class RunningCalls {

    /** The default limit, well below the 30 seconds that Kubernetes gives a pod. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

    /** The time for a call that a destroy method may have told to stop. It may pass the default limit. */
    private static final long GRACE = 5_000_000_000L;

    /** The time for a call that the container has interrupted just before it closes the client. */
    private static final long LAST_WAIT = 1_000_000_000L;

    private static final long SILENT_WAIT = 1_000_000_000L;

    /** How often a wait looks which of its calls have ended or left their threads. */
    private static final long POLL_INTERVAL = 100_000_000L;

    private final TimeSource time;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final Set<Object> endedMethods = ConcurrentHashMap.newKeySet();
    private final Set<RunningCalls> children = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Long> deadline = new CompletableFuture<>();
    private volatile Consumer<String> warnings =
            text -> System.getLogger("io.locker").log(Level.WARNING, text);
    private volatile boolean finished;

    /** One running call. */
    public final class Call implements AutoCloseable {

        private final String name;
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private volatile @Nullable Thread thread = Thread.currentThread();
        private volatile Class<?> bean = Object.class;
        private volatile @Nullable Object method;
        private volatile boolean jobOrRequest;
        private volatile boolean needsLock = true;

        private Call(String name) {
            this.name = name;
        }

        /** Notes that the call is a job or serves a request, and so ends without being told to. */
        public void markAsJobOrRequest() {
            jobOrRequest = true;
        }

        /** Notes the class of the bean whose method is called. */
        public void setBean(Class<?> type) {
            bean = type;
        }

        /** Notes the method, by a key that is equal for all its calls, or null if the method may never run. */
        public void setMethod(@Nullable Object key) {
            method = key;
        }

        /** Notes that the method has ended. */
        public void markAsEnded() {
            methodEnded(method);
        }

        private boolean endsByItself() {
            Object key = method;
            return jobOrRequest || (key != null && endedMethods.contains(key));
        }

        private boolean isAwaited(Predicate<Class<?>> ofBean) {
            return endsByItself() || (thread != null && ofBean.test(bean));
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
            markAsEnded();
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
        Call call = register(name, Object.class);
        if (finished) {
            call.close();
            throw new BackendUnavailableException(
                    "The application has shut down, so the method was not called. name=" + name, null);
        }
        return call;
    }

    /** Begins an attempt to run a tick, or returns nothing if the tick must be left to the other instances. */
    public Optional<Call> beginTick(String name, Class<?> bean) {
        Call call = register(name, bean);
        call.markAsJobOrRequest();
        if (isStopping()) {
            call.close();
            return Optional.empty();
        }
        return Optional.of(call);
    }

    /** A call is registered before it reads the state, so either it sees the shutdown, or the shutdown sees it. */
    private Call register(String name, Class<?> bean) {
        Call call = new Call(name);
        call.setBean(bean);
        calls.add(call);
        return call;
    }

    /** Notes that a method has ended. Once the shutdown has begun, that does not show that it ends by itself. */
    public void methodEnded(@Nullable Object key) {
        if (key != null && !isStopping()) {
            endedMethods.add(key);
        }
    }

    /** Lets the shutdown wait, within its limit, for a write that a call has left behind. It needs no lock. */
    public void awaitAtShutdown(CompletableFuture<?> write) {
        Call call = new Call("a job's record");
        call.needsLock = false;
        call.markAsJobOrRequest();
        call.detach();
        calls.add(call);
        CompletableFuture<?> unused = write.whenComplete((result, failure) -> call.close());
    }

    /** Replaces the JDK's logger, whose handlers a shutdown hook may already have removed. */
    public void warnThrough(Consumer<String> logger) {
        warnings = logger;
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

    /** Returns whether no call runs, other than one that is itself stopping the application. */
    public boolean isIdle() {
        return running(call -> call.needsLock).isEmpty();
    }

    /** Waits for all calls. As the next method, it waits only from the shutdown until its limit. */
    public void awaitAll() {
        awaitUntil(deadline.getNow(time.nanos()), call -> true, beans -> false);
    }

    /** Waits for the calls that end by themselves, and for the methods of the given beans that run on a thread. */
    public void await(Predicate<Class<?>> ofBean) {
        awaitUntil(deadline.getNow(time.nanos()), call -> call.isAwaited(ofBean), beans -> false);
    }

    /**
     * Also passes the beans that it still waits for to an action, again and again, which says whether it has run a
     * destroy method. Even beyond the limit, the calls get five seconds from now, and from each destroy method.
     */
    public void await(Predicate<Class<?>> ofBean, Predicate<List<Class<?>>> destroy) {
        awaitUntil(withGrace(deadline.getNow(time.nanos())), call -> call.isAwaited(ofBean), destroy);
    }

    private long withGrace(long end) {
        long endOfGrace = time.nanos() + GRACE;
        return endOfGrace - end <= 0 || isIdle() ? end : endOfGrace;
    }

    private void awaitUntil(long limit, Predicate<Call> which, Predicate<List<Class<?>>> destroy) {
        long end = limit;
        long start = time.nanos();
        boolean told = false;
        for (List<Call> left = running(which); !left.isEmpty() && end - time.nanos() > 0; left = running(which)) {
            long now = time.nanos();
            if (!told && now - start >= SILENT_WAIT) {
                told = true;
                warnings.accept("The shutdown is waiting for locked methods to end, until locker.shutdown-timeout has"
                        + " passed. names=" + namesOf(left) + " secondsLeft="
                        + Duration.ofNanos(end - now).toSeconds());
            }
            if (destroy.test(left.stream().<Class<?>>map(call -> call.bean).toList())) {
                end = withGrace(end);
            }
            time.await(
                    now + Math.min(end - now, POLL_INTERVAL),
                    CompletableFuture.allOf(
                            left.stream().map(call -> call.ended).toArray(CompletableFuture<?>[]::new)));
        }
    }

    private List<Call> running(Predicate<Call> which) {
        return Stream.concat(
                        calls.stream().filter(call -> which.test(call) && !call.awaitsShutdown()),
                        children.stream().flatMap(child -> child.running(which).stream()))
                .toList();
    }

    private static List<String> namesOf(List<Call> calls) {
        return calls.stream().map(call -> call.name).distinct().limit(20).toList();
    }

    /**
     * Refuses further calls, and gives the running ones a last second. Returns true if the client may be closed, and
     * false if a call still runs, so that the client must be abandoned.
     */
    public boolean finish() {
        finished = true;
        awaitUntil(time.nanos() + LAST_WAIT, call -> call.needsLock, beans -> false);
        List<String> names = namesOf(running(call -> call.needsLock));
        if (!names.isEmpty()) {
            warnings.accept("Locked methods are still running at the end of the shutdown. Their holds are lost, and"
                    + " their locks stay taken until the lease expires; set or raise locker.shutdown-timeout to let"
                    + " them finish. names=" + names);
        }
        return names.isEmpty();
    }
}
