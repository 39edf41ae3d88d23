package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.setup.NotSetUp;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import java.util.Objects;

/**
 * Implements the methods of a {@link BackendProvider} for a {@link VersionedStore}.
 *
 * <h2>Requests</h2>
 *
 * <p>Opening the store takes eight requests, or nine if the store is empty. If the server's responses do not include
 * its time, each heartbeat takes two requests. A holder reads its lock every 30 s where a change feed wakes waiters,
 * and otherwise every 10 s. An observer of an election polls every second.
 *
 * <p>With a change feed, a waiter learns at once that it has the lock. If the server's notification is lost, the waiter
 * finds out at its next poll, at worst 16 s later. When clients take quick turns on an exclusive lock, the holder may
 * delay its release by up to 250 ms, so that its write does not collide with that of a client that is joining the
 * queue.
 *
 * <p>Without a change feed, waiters only poll. If the lock often changes hands, the first waiter polls every 10 to 100
 * ms. During a long hold, the interval grows to 1 s for the first waiter, and 4 s for the others.
 *
 * <p>If two clients write one lock at the same time, Locker retries the write that loses. If that write has not
 * succeeded by the request timeout, the call throws {@code BackendUnavailableException}.
 *
 * <p>If a client's writes have conflicted for half a second, it knocks: it asks the other clients to pause until it has
 * written. Their acquires and releases of that lock can then take a second longer, or up to half of their request
 * timeout if the knocking client is very distant.
 *
 * <p>A call that would exceed the size of a lock throws {@code LimitReachedException}. A full lock can always be
 * released.
 *
 * <p>Before it writes any lock, a client tests single writes, and refuses a server that ignores their conditions.
 * {@code locker doctor} also tests concurrent writes.
 *
 * <h2>Slow and failing servers</h2>
 *
 * <table class="striped">
 * <caption>How a client reacts</caption>
 * <tr><th>If the server <th>The client
 * <tr><td>does not respond <td>ends the call at its time limit. Hanging calls do not block heartbeats
 * <tr><td>throttles, or reports a temporary error <td>retries within the call's time limit. It never repeats a write
 *     that the server may have applied
 * <tr><td>sends {@code Retry-After} <td>pauses for that time, up to 30 s. A call that cannot wait so long fails at once
 * <tr><td>pauses, or is slower than the client's requests arise <td>queues its requests. A request fails without being
 *     sent if it is still queued after three quarters of its time limit
 * <tr><td>fails while the client opens the store <td>retries for one request timeout. A refused connection or login
 *     fails at once
 * </table>
 *
 * <p>One call may need several requests, which must together fit into the request timeout. So on a slow store,
 * {@code tryAcquire} on a new name can fail, although an acquire that waits still succeeds.
 *
 * <h2>The server's clock</h2>
 *
 * <p>A client rounds the server's time so that nothing ends early. The reported age of a hold may therefore be too
 * small. The error is at most the time that reading the clock takes, plus a margin.
 *
 * <table class="striped">
 * <caption>The margin</caption>
 * <tr><th>The clock is <th>The margin is
 * <tr><td>coarse, as on DynamoDB and Kubernetes <td>twice the clock's resolution, plus 0.4 s
 * <tr><td>fine, as in SQL databases and MongoDB <td>the clock's resolution plus 20 ms, for minimum hold times and
 *     attached values
 * </table>
 *
 * <p>If the clock jumps forward, minimum hold times and attached values end earlier by the size of the jump.
 *
 * <p>If the clock jumps back, minimum hold times and attached values end later by the size of the jump. No holder loses
 * its lock. To take over from a dead holder, a client must wait a whole lease.
 *
 * <p>No jump makes a fencing token fall, unless the store also loses data.
 *
 * <h2>What stays in the store</h2>
 *
 * <p>Only one key stays for good. It holds the revision floor, a number that keeps a lock's tokens rising after the
 * lock's own key has been deleted.
 *
 * <p>A client deletes the key of a lock 10 to 15 s after the lock became free, or when the client closes. Clients that
 * use locks also delete the keys that dead clients have left, so you need no clean-up job.
 */
public final class VersionedBackend {
    private VersionedBackend() {}

    /**
     * Opens a backend, after testing that the server enforces the conditions of writes. Blocks for at most the request
     * timeout per request, and retries after a transient failure.
     *
     * @param store the store, which is closed with the backend, or at once if this method fails
     * @param request the request timeout and the clock to use; the address only appears in messages, without secrets
     * @return the backend, to be closed by the caller
     * @throws BackendUnavailableException if the server cannot be reached, or ignores a condition; a retry is safe
     */
    public static StoreBackend open(VersionedStore store, OpenRequest request) {
        return open(store, request, true);
    }

    /**
     * Opens a backend for a tool that inspects locks, without writing. The server's conditions are tested before the
     * first write, if there is one. Blocks for at most the request timeout per request.
     *
     * @param store the store, which is closed with the backend, or at once if this method fails
     * @param request as for {@link #open}
     * @return the backend, to be closed by the caller
     * @throws BackendUnavailableException if the server cannot be reached, or no client has opened this store; a retry
     *     is safe
     */
    public static StoreBackend openExisting(VersionedStore store, OpenRequest request) {
        return open(store, request, false);
    }

    private static StoreBackend open(VersionedStore store, OpenRequest request, boolean setsUp) {
        Objects.requireNonNull(store, "store");
        VersionedStore limited = store;
        try {
            Timing timing = Timing.of(Objects.requireNonNull(request, "request"));
            limited = PlainStore.limit(store, PlainStore.newRunner(request), timing);
            VersionedStoreAdapter adapter = new VersionedStoreAdapter(limited, request, timing);
            if (setsUp) {
                adapter.setUp();
            } else if (!adapter.isSetUp()) {
                throw notSetUp("address=" + request.uri());
            }
            return adapter;
        } catch (RuntimeException | Error e) {
            limited.close();
            throw e;
        }
    }

    /**
     * Runs the checks of {@code locker doctor} that all versioned stores share: the conditions of writes, the rights to
     * all four operations, the clock and the change feed. It writes temporary keys, also from several threads at once,
     * and deletes them again.
     *
     * @param store the store, which stays open
     * @param request as for {@link #open}
     * @param checkup the checkup that receives the results
     * @throws io.locker.api.LockException if the server cannot be reached; a retry is safe
     */
    public static void examine(VersionedStore store, OpenRequest request, Checkup checkup) {
        Objects.requireNonNull(store, "store");
        try (StoreRunner runner = PlainStore.newRunner(Objects.requireNonNull(request, "request"))) {
            Timing timing = Timing.of(request);
            new StoreExaminer(PlainStore.limit(store, runner, timing), timing, checkup).examine();
        }
    }

    /**
     * Returns the failure of {@link BackendProvider#openExisting} for a store whose table is missing.
     *
     * @param fields {@code key=value} fields that say where the client looked, without secrets
     * @return the exception to throw, which Locker's tools recognize
     */
    public static BackendUnavailableException notSetUp(String fields) {
        return NotSetUp.error(fields);
    }
}
