package io.locker;

import com.google.errorprone.annotations.CheckReturnValue;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.CandidateStatus;
import io.locker.api.DistributedJob;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Election;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockObserver;
import io.locker.api.LockStatus;
import io.locker.api.Loss;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MultiLock;
import io.locker.api.NotPermittedException;
import io.locker.api.ReentrantDistributedLock;
import io.locker.api.ReentrantDistributedReadWriteLock;
import io.locker.api.ShardGroup;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import io.locker.client.LockClient;
import io.locker.driver.ClientPolicies;
import io.locker.driver.ClientSettings;
import io.locker.internal.credentials.PasswordSupplier;
import io.locker.internal.failure.SlowStart;
import io.locker.internal.provider.BackendProviderLookup;
import io.locker.merging.ClientMergePoint;
import io.locker.merging.ClientSingleFlight;
import io.locker.service.ServiceConnector;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.ServiceBackend;
import io.locker.spi.StoreBackend;
import io.locker.start.Startup;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A client of one backend, and the entry point of the library.
 *
 * <pre>{@code
 * try (Locker locker = Locker.open("file:/var/lib/app/locks")) {
 *     try (Hold hold = locker.lock("orders/42").acquire()) {
 *         orders.save(order, hold.token());
 *     }
 * }
 * }</pre>
 *
 * <table class="striped">
 * <caption>Which method to choose</caption>
 * <thead>
 * <tr><th scope="col">To</th><th scope="col">Use</th></tr>
 * </thead>
 * <tbody>
 * <tr><td>let one caller work at a time, or many readers</td><td>{@link #lock lock}</td></tr>
 * <tr><td>replace a {@code ReentrantLock}, which belongs to its thread</td>
 *     <td>{@link #reentrantLock(String) reentrantLock}</td></tr>
 * <tr><td>replace a {@code ReentrantReadWriteLock}</td><td>{@link #readWriteLock(String) readWriteLock}</td></tr>
 * <tr><td>let a limited number of callers work at a time</td><td>{@link #semaphore semaphore}</td></tr>
 * <tr><td>take several locks without a deadlock</td><td>{@link #all all}</td></tr>
 * <tr><td>run a scheduled job in only one process</td><td>{@link #job job}</td></tr>
 * <tr><td>elect a leader</td><td>{@link #election election}</td></tr>
 * <tr><td>divide partitions or tenants among processes</td><td>{@link #shards(String, int) shards}</td></tr>
 * <tr><td>let one caller do the work of all who wait</td>
 *     <td>{@link #mergePoint mergePoint} or {@link #singleFlight(String) singleFlight}</td></tr>
 * </tbody>
 * </table>
 *
 * <p>None of these methods locks anything. Each returns an object whose methods do, such as a {@link DistributedLock}.
 *
 * <p>A program opens one client per backend and keeps it open. Regardless of the number of locks, a client uses one
 * session with one heartbeat (plus one for each other {@linkplain AcquireOptions#lease lease} in use), and the
 * connections of its backend. It has a few daemon threads, and starts more for concurrent requests and for the work
 * that it runs. All methods may be called from any thread.
 */
public final class Locker implements AutoCloseable {
    private final LockClient client;

    private Locker(LockClient client) {
        this.client = client;
    }

    /**
     * Opens a client with the default options.
     *
     * @param uri the address of the backend, such as {@code file:/path}, {@code memory:} or
     *     {@code postgresql://host/db}
     * @return a client, to be closed
     * @throws IllegalArgumentException if the address is invalid, or no backend on the class path supports its scheme;
     *     the message lists the supported schemes
     * @throws BackendUnavailableException if the backend cannot be reached or used
     */
    public static Locker open(String uri) {
        return open(uri, LockerOptions.defaults());
    }

    /**
     * Opens a client with the given options. Normally makes one attempt; after a failure,
     * {@link BackendUnavailableException#mayPass()} indicates whether a retry may succeed.
     *
     * <p>A JVM that has needed over a second to load Locker's own code counts as slow, and gets extra time: 30 s for
     * each second of loading beyond the first.
     *
     * <ul>
     *   <li>The first {@code open} for each kind of backend is retried during that time if it times out.
     *   <li>The first acquires and inspections then get the same time again, until the backend has answered one of
     *       them. Meanwhile even a {@code tryAcquire} may wait for a busy lock for up to the request timeout.
     *   <li>A permanent error, such as a wrong password, is never retried. A refused connection is retried only if an
     *       earlier attempt has just timed out.
     * </ul>
     *
     * <p>With a request timeout under 5 s, the first calls of a quick JVM may be retried too, while the driver loads.
     * The environment variable {@code LOCKER_SLOW_START_LIMIT} limits the extra time. Set it to a time such as
     * {@code 20s}, or to {@code 0} for no retries. The system property {@code io.locker.slowStartLimit} overrides that
     * variable.
     *
     * @param uri the address of the backend
     * @param options the options of the client
     * @return a client, to be closed
     * @throws IllegalArgumentException as for {@link #open(String)}
     * @throws BackendUnavailableException if the backend cannot be reached or used
     */
    public static Locker open(String uri, LockerOptions options) {
        Objects.requireNonNull(uri, "uri");
        Objects.requireNonNull(options, "options");
        BackendUri parsed = BackendUri.parse(uri);
        OpenRequest request = new OpenRequest(parsed, options.requestTimeout(), options.time());
        return open(request, BackendProviderLookup.forScheme(parsed), options, () -> false);
    }

    /**
     * Opens a client whose password can change, such as a cloud provider's access token. The client calls the supplier
     * for each new connection, on a thread of its own, and never concurrently. This method waits for the first call for
     * up to a minute, or the request timeout if that is longer. If a later call fails or takes more than half of the
     * request timeout, the client logs a warning and uses the previous password. The result of a call that takes
     * seconds serves several connections.
     *
     * <p>Return a password that stays valid for a minute, because the client may use a slow supplier's answer for that
     * long. A changed password applies only to new connections. After the server has refused a login, the client pauses
     * for up to 4 s before it tries the same password again; it tries a corrected one at once, except on
     * {@code kafka:}.
     *
     * @param uri the address, with a user if the backend needs one
     * @param options the client's options
     * @param password the supplier of the current password, which replaces any in the address or in
     *     {@code passwordFile}
     * @return a client, to be closed
     * @throws IllegalArgumentException if {@link #open(String)} would reject the address, or the backend does not
     *     accept a password
     * @throws BackendUnavailableException if the backend cannot be reached or used, or the supplier's first call fails
     */
    public static Locker open(String uri, LockerOptions options, Supplier<String> password) {
        Objects.requireNonNull(uri, "uri");
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(password, "password");
        BackendUri parsed = BackendUri.parse(uri);
        BackendProvider provider = BackendProviderLookup.forScheme(parsed);
        if (!provider.acceptsPasswordSupplier()) {
            throw new IllegalArgumentException("This backend does not support a password supplier. address=" + parsed);
        }
        PasswordSupplier supplier = PasswordSupplier.prefetch(password, options.requestTimeout(), options.time());
        OpenRequest request = new OpenRequest(parsed, options.requestTimeout(), options.time(), supplier);
        return open(request, provider, options, supplier::isRenewing);
    }

    /** A provider fails unless it reaches its backend. */
    private static Locker open(
            OpenRequest request, BackendProvider provider, LockerOptions options, BooleanSupplier renewsPassword) {
        Locker locker = using(Startup.open(request, provider::open), options, renewsPassword);
        locker.client.markReached();
        return locker;
    }

    /**
     * Creates a client for a backend that the program has opened itself.
     *
     * @param backend the backend; closed together with the client
     * @param options the options of the client
     * @return a client, to be closed
     */
    public static Locker using(Backend backend, LockerOptions options) {
        return using(backend, options, () -> false);
    }

    private static Locker using(Backend backend, LockerOptions options, BooleanSupplier renewsPassword) {
        Objects.requireNonNull(backend, "backend");
        Objects.requireNonNull(options, "options");
        return using(backend, options, renewsPassword, Startup.on(options.time()));
    }

    /** Creates a client whose first calls get the extra time of the given start, or none if that is null. */
    static Locker using(
            Backend backend, LockerOptions options, BooleanSupplier renewsPassword, @Nullable SlowStart start) {
        ClientPolicies policies = ClientPolicies.of(options.time(), backend);
        ClientSettings settings = new ClientSettings(
                options.lease(),
                options.requestTimeout(),
                options.holder(),
                options.time(),
                options.keepsLocks() && policies.mayKeepLocks(),
                options.unrenewedLease(),
                options.workers(),
                options.maxClaims(),
                renewsPassword,
                start == null ? null : start.firstCalls(backend.getClass().getName()),
                policies);
        if (backend instanceof StoreBackend store) {
            return new Locker(new LockClient(store, settings));
        }
        return new Locker(
                switch (backend) {
                    case StoreBackend _ -> throw new AssertionError(backend);
                    case LogBackend log -> new LockClient(PartitionedLog.of(List.of(log)), settings);
                    case PartitionedLog logs -> new LockClient(logs, settings);
                    case ServiceConnector service -> new LockClient(service, settings);
                    case ServiceBackend _ -> {
                        backend.close();
                        throw new NotPermittedException(
                                "The client does not support this kind of backend. backend=" + backend, null);
                    }
                });
    }

    /**
     * Returns the lock with the given name, in exclusive mode, without acquiring it. To take the lock, call
     * {@link DistributedLock#acquire()} on the result. No I/O.
     *
     * @param name the name, which identifies the lock in all processes
     * @return the lock
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public DistributedLock lock(String name) {
        return client.lock(named(name), LockMode.EXCLUSIVE);
    }

    /**
     * Returns the re-entrant lock with the given name, without locking it. A thread that holds it can look it up and
     * lock it again, so there is no need to store the result. It excludes holds taken through {@link #lock}, even on
     * the same thread. No I/O.
     *
     * @param name the name of the lock
     * @return the lock
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public ReentrantDistributedLock reentrantLock(String name) {
        return reentrantLock(name, AcquireOptions.defaults());
    }

    /**
     * Returns the same lock as {@link #reentrantLock(String)}, but one that acquires with options. Only a thread's
     * first entry acquires, so a re-entry ignores the options, and any lookup of the name can unlock. A thread must
     * unlock even after {@code maxHold} has ended its hold. No I/O.
     *
     * @param name the name of the lock
     * @param options the options for the hold; the methods of the lock determine how to wait
     * @return the lock
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}, or the options specify how to wait
     *     or contradict each other
     */
    @CheckReturnValue
    public ReentrantDistributedLock reentrantLock(String name, AcquireOptions options) {
        return client.reentrantLock(named(name), options);
    }

    /**
     * Returns the re-entrant read-write lock with the given name, without locking it. All lookups of a name share their
     * owners, also with {@link #reentrantLock(String)}, which is the write lock. There is no need to store the result,
     * and a name that no thread holds takes no memory. No I/O.
     *
     * @param name the name of the lock
     * @return the lock, whose read lock requires the capability {@link Capability#SHARED}
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public ReentrantDistributedReadWriteLock readWriteLock(String name) {
        return readWriteLock(name, AcquireOptions.defaults());
    }

    /**
     * Returns the same lock as {@link #readWriteLock(String)}, but one that acquires with options. A thread that holds
     * either of its locks keeps the options of its first entry. No I/O.
     *
     * @param name the name of the lock
     * @param options the options for the hold; the methods of the locks determine how to wait
     * @return the lock
     * @throws IllegalArgumentException as for {@link #reentrantLock(String, AcquireOptions)}
     */
    @CheckReturnValue
    public ReentrantDistributedReadWriteLock readWriteLock(String name, AcquireOptions options) {
        return client.reentrantLock(named(name), options).withReadLock();
    }

    /**
     * Returns a semaphore, without acquiring a permit. No I/O.
     *
     * @param name the name of the semaphore; semaphores and locks share one namespace
     * @param limit the total number of permits, at least 1
     * @return the semaphore
     * @throws IllegalArgumentException if the name is not a valid {@link LockName} or the limit is out of range
     */
    @CheckReturnValue
    public DistributedSemaphore semaphore(String name, int limit) {
        return client.semaphore(named(name), limit);
    }

    /**
     * Returns a multi-lock, without acquiring it. Its methods acquire either all of the named locks or none of them. No
     * I/O.
     *
     * @param names at least one name; a name given twice counts once
     * @return the multi-lock
     * @throws IllegalArgumentException if no name is given, or a name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public MultiLock all(String... names) {
        return client.all(Arrays.stream(Objects.requireNonNull(names, "names"))
                .map(Locker::named)
                .toList());
    }

    /**
     * Returns a job, which runs in only one of the processes that start it, and records its runs. No I/O.
     *
     * @param name the name of the job, and of the lock under which it runs
     * @return the job
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public DistributedJob job(String name) {
        return client.job(named(name));
    }

    /**
     * Returns an election, which chooses one leader at a time among its candidates. No I/O.
     *
     * @param name the name of the election; elections and locks share one namespace
     * @return the election
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public Election election(String name) {
        return client.election(named(name));
    }

    /**
     * Returns what the candidates of this client are doing, for a health check. No I/O.
     *
     * @return the status of each candidate that has not left: first the failing ones, and then by election
     */
    public List<CandidateStatus> candidates() {
        return client.candidates();
    }

    /**
     * Returns a group that spreads numbered shards evenly over its members. No I/O.
     *
     * @param name the name of the group, and the prefix of its locks
     * @param count the number of shards, which are named {@code "0"}, {@code "1"} and so on
     * @return the group
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}, or the count is not positive
     */
    @CheckReturnValue
    public ShardGroup shards(String name, int count) {
        return shards(
                name, IntStream.range(0, count).mapToObj(Integer::toString).toList());
    }

    /**
     * Returns a group that spreads named shards evenly over its members. No I/O.
     *
     * @param name the name of the group, and the prefix of its locks
     * @param shards the names of the shards, in any order
     * @return the group
     * @throws IllegalArgumentException if there is no shard, a shard's name is empty or repeated, or
     *     {@code name/shards/shard} is not a valid {@link LockName}
     */
    @CheckReturnValue
    public ShardGroup shards(String name, Collection<String> shards) {
        return client.shards(named(name), Objects.requireNonNull(shards, "shards"));
    }

    /**
     * Returns a merge point, which applies the operations of many callers in batches. No I/O.
     *
     * @param name the name of the merge point, and of the lock under which its workers run
     * @param options the codecs and limits
     * @param worker the worker, which applies the operations of all waiting callers, on a thread of this client
     * @param <O> the type of the operations
     * @param <R> the type of the results
     * @return the merge point
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public <O, R> MergePoint<O, R> mergePoint(String name, MergeOptions<O, R> options, MergePoint.Worker<O, R> worker) {
        LockName checked = named(name);
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(worker, "worker");
        return new ClientMergePoint<>(client.mergePoints(checked), checked, options, worker);
    }

    /**
     * Returns a single flight with a text result. It runs a computation once for all concurrent callers. No I/O.
     *
     * @param name the name of the single flight, and of the lock under which it computes
     * @return the single flight
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public SingleFlight<String> singleFlight(String name) {
        return singleFlight(name, TextCodec.text());
    }

    /**
     * Returns a single flight, which runs a computation once for all concurrent callers. No I/O.
     *
     * @param name the name of the single flight, and of the lock under which it computes
     * @param codec the codec that converts the result to and from text
     * @param <T> the type of the result
     * @return the single flight
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}
     */
    @CheckReturnValue
    public <T> SingleFlight<T> singleFlight(String name, TextCodec<T> codec) {
        LockName checked = named(name);
        return new ClientSingleFlight<>(client.mergePoints(checked), checked, Objects.requireNonNull(codec, "codec"));
    }

    /**
     * Returns a single flight whose computations have their own time limit. No I/O.
     *
     * @param name the name of the single flight, and of the lock under which it computes
     * @param codec the codec that converts the result to and from text
     * @param maxRunTime the maximum run time of a computation, which replaces the client's
     *     {@linkplain io.locker.api.WorkerOptions#withMaxRunTime time limit}
     * @param <T> the type of the result
     * @return the single flight
     * @throws IllegalArgumentException if the name is not a valid {@link LockName}, or the limit is out of range
     */
    @CheckReturnValue
    public <T> SingleFlight<T> singleFlight(String name, TextCodec<T> codec, Duration maxRunTime) {
        LockName checked = named(name);
        return new ClientSingleFlight<>(
                client.mergePoints(checked), checked, Objects.requireNonNull(codec, "codec"), maxRunTime);
    }

    /**
     * Waits until all pending merge operations and single flights have their outcomes, in preparation for
     * {@link #close}. From this call on, new ones are refused with an {@link IllegalStateException}, unless a running
     * worker or computation submits them. Locks and elections are not affected.
     *
     * <p>Without this call, {@code close} gives running work only one request timeout to finish.
     *
     * @param timeout the maximum wait, from 1 ms to ten years
     * @return false if work is still pending after the timeout; that work continues
     * @throws InterruptedException if the thread is interrupted while waiting
     * @throws IllegalStateException if called by a worker, computation or callback of this client
     */
    public boolean drain(Duration timeout) throws InterruptedException {
        return client.drain(Objects.requireNonNull(timeout, "timeout"));
    }

    private static LockName named(String name) {
        return new LockName(Objects.requireNonNull(name, "name"));
    }

    /**
     * Lists one page of the locks that have a holder, a waiter or an attached value. On every backend, a page with
     * fewer names than the limit is the last one. A page is not an atomic snapshot, and one that continues the previous
     * one may be as old as the first page. A large page may take several requests, each of which blocks for at most the
     * request timeout.
     *
     * @param prefix the prefix of the names; empty for all names
     * @param after the name after which the page starts; empty for the first page
     * @param limit the maximum number of names; at least 1
     * @return the names, sorted
     * @throws BackendUnavailableException if the backend did not respond
     */
    public List<LockName> names(String prefix, String after, int limit) {
        return client.names(prefix, after, limit);
    }

    /**
     * Returns the state of several locks, like {@link DistributedLock#inspect}. On {@code file:}, {@code postgresql:}
     * and {@code redis:} one request reads up to 250 locks; each request blocks for at most the request timeout.
     *
     * @param names the locks, such as a page of {@link #names}
     * @return the state of each lock, in the same order; not an atomic snapshot
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    public List<LockInfo> inspectAll(List<LockName> names) {
        return client.inspectAll(List.copyOf(Objects.requireNonNull(names, "names")));
    }

    /**
     * Inspects several locks as {@link #inspectAll} does, and also reports whether their holders and waiters are alive.
     * On a store, this takes one more request for every 250 sessions, and a second read of each lock that has a dead
     * session. The store may delete expired sessions; the locks are not changed.
     *
     * @param names the locks, such as a page of {@link #names}
     * @return the status of each lock, in the same order; not an atomic snapshot
     * @throws BackendUnavailableException if the locks could not be read; a retry is safe
     */
    public List<LockStatus> statusOf(List<LockName> names) {
        return client.statusOf(List.copyOf(Objects.requireNonNull(names, "names")));
    }

    /**
     * Ends the sessions of dead clients that hold or await the given locks, and waits as long as it takes to tell them
     * from live ones. A program that exits when it finds a lock busy should call this method first, and try once more
     * if it returns true.
     *
     * <p>On a log, and on a store without a clock, a session ends only after one client has watched it stay silent for
     * its whole lease. If all clients exit sooner, a dead holder keeps its lock. On these backends, this method blocks
     * until a live client's next heartbeat, or for a dead client's lease, by this client's monotonic clock. On the
     * others, it only sends a few requests. It never shortens a lease, and ignores claims that arrive after the call.
     *
     * <p>Once a session has ended, the next client that wants one of its locks removes its holds and waits, and any
     * attached value that has expired. Active clients also sweep a store in the background, for locks that nobody asks
     * for again.
     *
     * @param names the locks or semaphores
     * @return true if a dead client may have blocked one of the locks; false if the clients were alive, even if they
     *     have released the locks meanwhile
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     * @throws NotPermittedException if the backend does not let this client read the sessions
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public boolean expireDeadSessions(List<LockName> names) throws InterruptedException {
        return client.expireDeadSessions(List.copyOf(Objects.requireNonNull(names, "names")));
    }

    /**
     * Reports the {@linkplain #statusOf status} of all locks that {@link #names} would list, and reads each of them
     * only once unless it has a dead session. The result is not an atomic snapshot, and a lock may have become free
     * meanwhile. Each request blocks for at most the request timeout.
     *
     * @param prefix the prefix of the names; empty for all names
     * @param action receives the locks in the order of their names, on the caller's thread
     * @throws BackendUnavailableException if the locks could not be read; a retry is safe, and starts at the first lock
     */
    public void forEachStatus(String prefix, Consumer<LockStatus> action) {
        client.forEachStatus(Objects.requireNonNull(prefix, "prefix"), Objects.requireNonNull(action, "action"));
    }

    /**
     * Adds an observer, which is notified of all claims that begin after this call, and of all candidates. No I/O.
     *
     * @param observer the observer, which stays registered for the life of this client
     */
    public void addObserver(LockObserver observer) {
        client.addObserver(Objects.requireNonNull(observer, "observer"));
    }

    /**
     * Returns the capabilities of the backend.
     *
     * @return its capabilities
     */
    public Capabilities capabilities() {
        return client.capabilities();
    }

    /**
     * Checks that the backend has the capabilities that the program relies on. Call this method at startup.
     *
     * @param needed the required capabilities
     * @return this client
     * @throws NotPermittedException if any capability is missing; the message lists all missing ones
     */
    public Locker require(Capability... needed) {
        List<Capability> missing = Arrays.stream(Objects.requireNonNull(needed, "needed"))
                .filter(c -> !capabilities().has(c))
                .toList();
        if (!missing.isEmpty()) {
            throw new NotPermittedException(
                    "The backend lacks required capabilities. missing=" + missing + " can="
                            + capabilities().can(),
                    null);
        }
        return this;
    }

    /**
     * Ends the sessions of an idle client, and {@linkplain Backend#suspend closes its connections}. The client remains
     * usable, and its next call connects again. Holds and waiters are not affected. Blocks for up to half a second,
     * plus the time that it takes to end each session.
     *
     * <p>An idle client of a store also suspends itself: it closes its session within two minutes, and its connections
     * within another 90 s. A client of {@code kafka:}, {@code rabbitmq:} or {@code locker:} is suspended only by this
     * method. A client is not idle while it takes part in an election or a shard group, observes an election, or keeps
     * inspecting locks.
     *
     * <p>Connections that the client has reserved in a program's pool stay reserved, and the pool may still send
     * queries to validate them.
     *
     * @return false if the client still holds, awaits or reads a lock
     */
    public boolean suspend() {
        return client.suspend();
    }

    /**
     * Releases all locks, ends the session and closes the backend. Unreleased holds are lost with
     * {@link Loss.Reason#CLOSED}, and waiting callers get a {@link BackendUnavailableException}. Each of the three
     * steps gives up when the backend has made no progress for one request timeout. A lock with a minimum hold time
     * stays taken until that time has elapsed. A second call does nothing.
     *
     * <p>Work that Locker runs, such as the body of {@code run}, of a job, of a leader or of a shard, is interrupted,
     * and keeps its lock until it has ended or has reached its {@code maxHold}. This method waits for such work for at
     * most one request timeout, unless the work itself calls it. The client then finishes closing in the background.
     */
    @Override
    public void close() {
        client.close();
    }

    /**
     * Closes this client without releasing its locks, for a shutdown during which work under a hold from
     * {@code acquire} is still running. Holds are lost with {@link Loss.Reason#CLOSED}, and waiting callers get a
     * {@link BackendUnavailableException}. The locks stay taken until their leases expire, as after a crash, which
     * gives the work that long to stop. The backend is closed in the background when the longest lease has passed. Does
     * nothing if this client is closed.
     */
    public void abandon() {
        client.abandon();
    }
}
