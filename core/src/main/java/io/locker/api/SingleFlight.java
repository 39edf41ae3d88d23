package io.locker.api;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * A computation that many ask for at the same time, in any number of processes, and that runs once: one of them
 * computes, and the others get its result.
 *
 * <pre>{@code
 * String report = locker.singleFlight("report").get(() -> compute());
 * }</pre>
 *
 * <p>Nothing is kept: once a caller has got the result, the next call computes anew. But if callers of the same client
 * still wait, a new call joins them, and may get a result that another process already has. So the result may have been
 * computed from what was there shortly before the call.
 *
 * <ul>
 *   <li><b>Failure</b>: if the computation throws, all who wait for it get an {@link OperationFailedException} with the
 *       reason. Whoever asks later has it computed anew.
 *   <li><b>Death</b>: if the process that computes dies or freezes past its lease, another that waits computes. So a
 *       computation may run more than once; what it changes beside its result goes through a guard.
 *   <li><b>Time</b>: whoever has waited for long enough leaves, and the others wait on. A computation that has begun is
 *       not stopped.
 *   <li><b>Size</b>: the text of a result has at most {@value MergeOptions#MAX_TEXT} characters. If it has more, all
 *       get an {@link OperationFailedException} that says so. Put large results where all can read them, and return the
 *       place.
 * </ul>
 *
 * <p>Making one costs nothing and does no I/O. The computation runs under the exclusive hold of the lock of the same
 * name, on a thread of the client. All methods may be called from any thread, virtual or not.
 *
 * @param <T> the type of the result
 */
public interface SingleFlight<T> {

    /**
     * Returns the name.
     *
     * @return what all that want the same result agree on
     */
    LockName name();

    /**
     * Returns the result of the computation that is under way, or computes. Waits for as long as it takes.
     *
     * @param computation what to do if nobody does it yet
     * @return the result
     * @throws InterruptedException if interrupted while waiting; a computation that has begun goes on for the others
     * @throws OperationFailedException if the computation failed, here or in another process
     * @throws BackendUnavailableException if the backend could not be reached; nothing was computed, a retry is safe
     * @throws OutcomeUnknownException if the backend was lost meanwhile, and for one lease after that. Something may
     *     have been computed; a retry is safe if the computation may run twice
     * @throws LimitReachedException if too many processes wait; a retry may succeed later
     * @throws IllegalStateException if the computation of this name calls it, and so would wait for itself
     */
    T get(Callable<? extends T> computation) throws InterruptedException;

    /**
     * Returns the result of the computation that is under way, or computes; gives up after a time.
     *
     * @param computation what to do if nobody does it yet
     * @param longest how long to wait at most; at least 1 ms
     * @return the result
     * @throws InterruptedException as {@link #get(Callable)}
     * @throws LockTimeoutException if there was no result in time; a computation that has begun goes on for the others
     * @throws LockException as {@link #get(Callable)}
     * @throws OperationFailedException as {@link #get(Callable)}
     * @throws IllegalArgumentException if the time is out of bounds
     */
    T get(Callable<? extends T> computation, Duration longest) throws InterruptedException;
}
