package io.locker.api;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a computation once for all callers that request it at the same time, in any number of processes. One caller
 * computes, and the others receive its result.
 *
 * <pre>{@code
 * String report = locker.singleFlight("report").get(() -> compute());
 * }</pre>
 *
 * <p>Results are not cached: once a caller has received the result, the next call computes again. But if callers of the
 * same client still wait, a new call joins them, and may get a result that another process already has. The result may
 * therefore reflect the state shortly before the call.
 *
 * <ul>
 *   <li><b>Failure</b>: if the computation throws, all waiting callers get an {@link OperationFailedException} with the
 *       reason. A later call computes again.
 *   <li><b>Death</b>: if the computing process dies or freezes past its lease, another waiting process computes. A
 *       computation may therefore run more than once; protect its side effects with a guard.
 *   <li><b>Time</b>: a caller whose timeout elapses stops waiting, and the others continue. A computation is
 *       interrupted when it exceeds its {@linkplain WorkerOptions#withMaxRunTime time limit} or loses its hold.
 *   <li><b>Size</b>: the text of a result has at most {@value MergeOptions#MAX_TEXT} characters. If it is longer, all
 *       callers get an {@link OperationFailedException} that reports this. Store a large result where all callers can
 *       read it, and return its location.
 * </ul>
 *
 * <p>A computation that returns null fails. If somebody breaks the lock, the caller that supplied the running
 * computation gets an {@link OperationFailedException}. The other callers keep waiting, and the computation of one of
 * them runs. If a result is too large for the backend, each process runs the computation for its own callers.
 *
 * <p>Creating a single flight is cheap and does no I/O. The computation runs under the exclusive hold of the lock of
 * the same name, on a thread of the client or its {@linkplain WorkerOptions#withExecutor executor}, with the caller's
 * context class loader and without inherited thread-local values. All methods may be called from any thread, virtual or
 * not.
 *
 * @param <T> the type of the result
 */
public interface SingleFlight<T> {

    /**
     * Returns the name of this single flight.
     *
     * @return the name, which identifies the computation in all processes
     */
    LockName name();

    /**
     * Returns the result of the computation in progress, or starts one. Waits without a time limit.
     *
     * @param computation the computation to run if no computation is in progress
     * @return the result
     * @throws InterruptedException if interrupted while waiting; a computation that has started continues for the other
     *     callers
     * @throws OperationFailedException if the computation failed, here or in another process
     * @throws BackendUnavailableException if the backend was never reached or rejects the client, or the client was
     *     closed; nothing was computed, and a retry is safe
     * @throws OutcomeUnknownException if the client was closed or was rejected by the backend while its claim was
     *     waiting. The computation may have run; a retry is safe if the computation may run twice
     * @throws LimitReachedException if too many processes are waiting; a retry may succeed later
     * @throws DeadlockException if the caller is a computation or worker that this computation waits for
     * @throws IllegalStateException if called by the computation of this single flight, which would wait for itself
     */
    T get(Callable<? extends T> computation) throws InterruptedException;

    /**
     * Returns the result of the computation in progress, or starts one. Waits for a limited time.
     *
     * @param computation the computation to run if no computation is in progress
     * @param longest the maximum wait; at least 1 ms
     * @return the result
     * @throws InterruptedException as for {@link #get(Callable)}
     * @throws LockTimeoutException if there was no result in time; a computation that has started continues for the
     *     other callers
     * @throws LockException as for {@link #get(Callable)}
     * @throws OperationFailedException as for {@link #get(Callable)}
     * @throws IllegalArgumentException if the maximum wait is out of range
     */
    T get(Callable<? extends T> computation, Duration longest) throws InterruptedException;

    /**
     * Returns a future of the result of {@link #get(Callable)}, without blocking. No thread waits for the result.
     *
     * @param computation the computation to run if no computation is in progress
     * @return a future of the result, or of the exception that {@code get} would throw. Its stages run on the client's
     *     callback thread. Cancelling it ends only this caller's wait
     */
    CompletableFuture<T> getAsync(Callable<? extends T> computation);

    /**
     * Returns a future of the result of {@link #get(Callable, Duration)}, without blocking. No thread waits for the
     * result.
     *
     * @param computation the computation to run if no computation is in progress
     * @param longest the maximum wait; at least 1 ms
     * @return a future of the result, or of the exception that {@code get} would throw. Its stages run on the client's
     *     callback thread. Cancelling it ends only this caller's wait
     */
    CompletableFuture<T> getAsync(Callable<? extends T> computation, Duration longest);
}
