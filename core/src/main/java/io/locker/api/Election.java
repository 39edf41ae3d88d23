package io.locker.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An election that chooses one leader at a time among its candidates, typically the instances of a program.
 *
 * <pre>{@code
 * Candidate candidate = locker.election("billing").join("node-7", leadership -> {
 *     leadership.publish("http://10.0.0.7:8080"); // where the others find the leader
 *     while (leadership.end().isEmpty()) {
 *         billing.runOnce(leadership.hold()); // a guard refuses it once another one leads
 *     }
 * });
 * Thread.currentThread().join(); // in a main method, because a candidate does not keep the JVM alive
 * }</pre>
 *
 * <p>The leader holds the lock of the same name in mode {@link LockMode#UPDATE}, and the other candidates wait in its
 * queue. A leader therefore has all the guarantees of a {@link Hold}: a later leader has a greater
 * {@linkplain Leadership#token() token}, a leader that dies or freezes is replaced when its lease expires, and a leader
 * detects that expiry by its own monotonic clock, even if the backend does not respond.
 * {@linkplain DistributedLock#breakHolds Breaking} the lock deposes the leader. A caller that acquires the lock in
 * exclusive mode waits until all candidates ahead of it have led, and then prevents any candidate from leading while it
 * holds the lock.
 *
 * <p><b>Two leaders may briefly overlap.</b> A leader that was frozen continues until it checks the clock, and one that
 * ignores the interrupt continues indefinitely. The next leader starts regardless. Only a resource that checks the
 * token rejects the earlier leader.
 *
 * <p>Candidates log their failures to {@code io.locker.elections}.
 *
 * <p>Creating an election is cheap and does no I/O. All methods may be called from any thread, virtual or not.
 */
public interface Election {

    /**
     * Returns the name of this election.
     *
     * @return the name that all candidates and observers use, which is also the name of the lock
     */
    LockName name();

    /**
     * Returns a view of this election that uses the given lease instead of the client's. A shorter lease replaces a
     * dead leader sooner, and tolerates only shorter outages. Candidates with different leases can compete. No I/O.
     *
     * @param lease the lease of candidates that join through the returned view; at least 100 ms
     * @return the election with that lease; this object is unchanged
     * @throws IllegalArgumentException if the lease is out of range
     */
    Election withLease(Duration lease);

    /**
     * Joins the election without a {@link Body} to run as the leader. Once elected, the candidate leads until it
     * resigns, leaves or loses the leadership. This suits programs that check {@link Candidate#leadership()} before
     * each action. The election does not wait for such actions: when the candidate gives up the leadership, the next
     * one leads at once. Finish the work first, or run it in a body.
     *
     * @param candidate the name of the candidate, as for {@link #join(String, Body)}
     * @return the candidate, to be closed
     * @throws IllegalArgumentException as for {@link #join(String, Body)}
     */
    default Candidate join(String candidate) {
        return join(candidate, Leadership::awaitEnd);
    }

    /**
     * Joins the election in the background; this method does no I/O. A waiting candidate uses no thread. Each time it
     * becomes the leader, a new daemon thread runs the body. The candidate keeps waiting through failures of the
     * backend. After each leadership it rejoins at the end of the queue, but not before {@linkplain #observe the
     * observers' polling interval} has elapsed. If its body keeps failing, it backs off: it pauses for at least a
     * second after the second {@linkplain CandidateStatus failed lead} in a row, and twice as long after each further
     * one, up to 30 seconds.
     *
     * <p>Names are for display and for {@link Leadership#handOver}. Candidates with the same name are still distinct,
     * whether or not they are in the same process.
     *
     * @param candidate the name that others see: 1 to 200 characters, not blank, without control characters or unpaired
     *     surrogates
     * @param body the work to run while the candidate leads
     * @return the candidate, to be closed
     * @throws IllegalArgumentException if the name of the candidate is outside these limits
     */
    Candidate join(String candidate, Body body);

    /**
     * Returns the current leader. Sends one request to the backend.
     *
     * @return the leader; empty if there is none, as during a hand-over. A dead leader is still returned until its
     *     death is detected; a waiting candidate detects it when the lease expires
     * @throws BackendUnavailableException if the backend did not respond
     */
    Optional<Leader> leader();

    /**
     * Returns the waiting candidates. Sends one request to the backend.
     *
     * @return the names of the candidates, in queue order
     * @throws BackendUnavailableException if the backend did not respond
     */
    List<String> waiting();

    /**
     * Notifies a listener of the current leader, and then of each change of the leader or its value.
     *
     * <p>The observer polls the backend: every 250 ms on {@code file:}, every half second on {@code postgresql:},
     * {@code mysql:} and {@code etcd:}, and otherwise every second. A change is therefore reported within one interval
     * plus one request. Changes that occur more frequently may be skipped, but the last one is always reported, and
     * never out of order. Nothing is reported while the backend does not respond; {@link Observation#seenAgo()} returns
     * the age of the last result.
     *
     * <p>The observers of a client share their requests, except on {@code kafka:}, {@code rabbitmq:} and
     * {@code locker:}. On {@code kafka:} and {@code rabbitmq:}, each poll appends an entry that all clients read.
     *
     * <p>An observer occupies a pooled daemon thread only while its listener runs. A listener that blocks does not stop
     * other listeners, and receives the latest state when it returns. Its exceptions are logged.
     *
     * @param listener the listener, which receives the leader, or an empty value if there is none
     * @return the observation, to be closed
     */
    Observation observe(Consumer<Optional<Leader>> listener);

    /** The work that a candidate runs while it is the leader. */
    @FunctionalInterface
    interface Body {

        /**
         * Does the work of the leader. The candidate leads until this method returns or throws. If the leadership
         * {@linkplain Leadership#end() ends} earlier, the calling thread is interrupted.
         *
         * <p>If the candidate resigned, handed over or left, the next leader starts when this method returns. If the
         * leadership was lost, the next leader may have started already.
         *
         * @param leadership the current leadership, which provides the token
         * @throws Exception if the work fails; the exception is logged, and the next candidate leads
         */
        void lead(Leadership leadership) throws Exception;
    }

    /** The registration of a listener that observes an election. It ends when it or its client is closed. */
    interface Observation extends AutoCloseable {

        /**
         * Returns the time since the last successful poll of the backend. No I/O.
         *
         * @return the time on this process's monotonic clock; the time since the observation began if no poll has
         *     succeeded
         */
        Duration seenAgo();

        /** Ends the observation, without waiting for a listener that is running. A second call does nothing. */
        @Override
        void close();
    }
}
