package io.locker.api;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One grant of a lock, from the moment it was granted until it is released or lost.
 *
 * <p>A hold is a lease: it expires unless it is renewed in time, so that a crashed holder cannot block other clients
 * forever. The client renews all holds of a {@linkplain #session() session} with one heartbeat, sent several times per
 * {@linkplain AcquireOptions#lease(Duration) lease}.
 *
 * <pre>{@code
 * try (Hold hold = locker.lock("invoice:42").acquire()) {
 *     invoices.save(invoice, hold.token()); // the store refuses a token lower than one it has seen
 * }
 * }</pre>
 *
 * <h2>What a hold promises</h2>
 *
 * <ul>
 *   <li><b>Tokens increase.</b> Of two conflicting holds, the later one has the greater {@link #token()}. A guard,
 *       which rejects tokens below the greatest it has seen, therefore never accepts an earlier holder after a later
 *       one. This assumes that the backend keeps its data. After a restore or a failover that loses writes, tokens can
 *       repeat or decrease on some backends; see the documentation of the backend.
 *   <li><b>A hold is never valid past its deadline.</b> The deadline is one lease after the last confirmed heartbeat
 *       was first sent, less a safety margin of 2 % of the lease and at least 10 ms.
 *   <li><b>Known losses are reported.</b> When the deadline passes or the client learns that the grant is gone,
 *       {@link #lost()} completes and {@link #isValid()} stays false. The client may learn late that a grant was broken
 *       or that the backend lost it, and a hold that is released before then may report no loss.
 *   <li><b>No promise of progress.</b> While the backend cannot be reached, the hold is not renewed. It is lost if the
 *       outage lasts past its deadline.
 * </ul>
 *
 * <p>A valid hold does not prove that there is no other holder. <b>Without a guard, two holders can overlap</b> if:
 *
 * <ul>
 *   <li>a holder checks its hold, and then pauses past its deadline;
 *   <li>the rates of two clocks differ by more than 2 %;
 *   <li>a machine is suspended, which may stop its monotonic clock;
 *   <li>the lock is {@linkplain DistributedLock#breakHolds(String) broken};
 *   <li>the backend loses a confirmed grant, for example in a failover or a restore, or has two primaries;
 *   <li>the backend ends the session early, for example because the server's clock jumps forward; or
 *   <li>anything other than Locker changes or deletes the backend's data.
 * </ul>
 *
 * <p>Until the client learns that a grant was broken or lost, its process may also begin new holds on that grant. With
 * a kept lock, acquires can succeed for another second and report no loss. A guard keeps such holders apart if the
 * later grant has the greater token. The page {@code docs/reference/guarantees.md} and that of each backend list the
 * conditions.
 *
 * <h2>Transactions</h2>
 *
 * <p>Other clients see the changes of a database transaction only when it <em>commits</em>. If the hold is released
 * before that, for example inside a transactional method, the next holder reads the old data, and one of the two
 * updates is lost. Acquire the lock before the transaction begins, and release it after the transaction ends. If other
 * code ends the transaction, release the hold on completion, in Spring's
 * {@code TransactionSynchronization.afterCompletion} or Jakarta's {@code Synchronization.afterCompletion}:
 *
 * <pre>{@code
 * try (Hold hold = locker.lock("account/7").acquire()) {
 *     transactions.executeWithoutResult(transaction -> {
 *         account.add(5);
 *         hold.check(); // throws if the lock is known to be lost: the transaction is rolled back
 *     }); // commits
 * } // releases the lock after the commit, so the next holder reads the new data
 * }</pre>
 *
 * <h2>States</h2>
 *
 * <p>A hold is <i>held</i>, then <i>released</i> or <i>lost</i>, and is never held again. {@link #lost()} completes on
 * the change from held to lost, and only then. {@link #upgrade()} releases this hold and returns another.
 *
 * <h2>Warnings</h2>
 *
 * <p>A loss is also written to the logger {@code io.locker.holds}, as a warning. So is a hold that the program has
 * dropped without releasing it; such a hold lasts until the client is closed, because the work may still be running.
 *
 * <p>That logger also warns if a thread has waited 5 s for a lock that it took itself, or that another thread of its
 * process has held for at least 2.5 s.
 *
 * <h2>Units and clocks</h2>
 *
 * <p>The lease runs from the moment the renewing request was <em>first sent</em>, on the monotonic clock of this
 * process; changes of the wall clock have no effect. Durations have a resolution of one millisecond and are rounded
 * against the holder: requested times up, remaining times down. A machine that sleeps may stop its monotonic clock:
 * only the token protects against that.
 *
 * <h2>Threads</h2>
 *
 * <p>Methods may be called from any thread, and the thread that releases need not be the one that acquired. Within one
 * process, actions before a release are visible after the next acquire of the same lock returns. Callbacks and the
 * stages of {@link #lost()} run one at a time on the client's callback thread.
 *
 * @see <a href="https://doi.org/10.1145/74850.74870">Gray and Cheriton, Leases, SOSP 1989</a>
 */
public interface Hold extends AutoCloseable {

    /**
     * Returns the name of the lock. No I/O.
     *
     * @return the name
     */
    LockName name();

    /**
     * Returns the mode of this hold. No I/O.
     *
     * @return the mode; {@link LockMode#SHARED} for permits of a semaphore
     */
    LockMode mode();

    /**
     * Returns the fencing token of this hold. It never changes, even after loss or release. No I/O.
     *
     * @return the token, to be sent with every change to the protected resource
     */
    FencingToken token();

    /**
     * Returns the session that owns this hold, as shown by {@link DistributedLock#inspect()}. The holds of a client
     * that have the same lease share one session (on a partitioned log, one per partition), and no other client ever
     * uses it. No I/O.
     *
     * @return the id of the session
     */
    String session();

    /**
     * Returns whether this hold is still valid, as far as the client knows. Each call compares the monotonic clock with
     * the deadline. A true result does not rule out a broken or lost grant that the client has yet to detect. No I/O.
     *
     * @return true while held; false once released, known to be lost, or past the deadline
     */
    boolean isValid();

    /**
     * Returns the time until the deadline of this hold if no further renewal succeeds. The hold can be lost earlier,
     * for example if the lock is broken. No I/O.
     *
     * @return the time left, rounded down to milliseconds; {@link Duration#ZERO} once released or lost
     */
    Duration remaining();

    /**
     * Throws if the hold is no longer {@linkplain #isValid() valid}. Call this method between the steps of a long task.
     * No I/O.
     *
     * @throws LockLostException if the hold was lost; the work must stop
     * @throws IllegalStateException if the hold was released
     */
    void check();

    /**
     * Replaces the hold's {@linkplain AcquireOptions#maxHold(Duration) maximum} and
     * {@linkplain AcquireOptions#holdAtLeast(Duration) minimum} hold times, both counted from now. Either may end
     * earlier than before. The token and the lease do not change. No I/O.
     *
     * @param maxHold how much longer the hold may last; from 1 ms to ten years
     * @param holdAtLeast how much longer the lock stays taken, even if it is released; from zero to {@code maxHold}
     * @throws IllegalArgumentException if a duration is outside these limits; nothing was changed
     * @throws LockLostException if the hold was lost; it stays lost
     * @throws IllegalStateException if the hold was released
     * @throws NotPermittedException if the backend lacks {@code STORE_TIME} and {@code holdAtLeast} is not zero, or if
     *     this is the hold of a leader or one of several locks granted in one step; nothing was changed
     */
    void extend(Duration maxHold, Duration holdAtLeast);

    /**
     * Returns a future that completes normally when the client detects that this hold is lost. It never completes if
     * the hold is released first. Completing or cancelling the returned future has no effect on the hold.
     *
     * @return a new future of the loss
     */
    CompletableFuture<Loss> lost();

    /**
     * Registers an action to run when the lease is about to expire because renewals are failing. The action runs at
     * most once each time that happens, and never after release or loss.
     *
     * @param before how long before the deadline to run the action
     * @param act the action, which runs on the client's callback thread; its exceptions are logged
     */
    void onDanger(Duration before, Runnable act);

    /**
     * Registers an action to run when another claim starts to wait for this lock, so that a long task can release it
     * early. The action runs at most once per hold, and immediately if a claim is already waiting. This is only a hint:
     * the action may not run if a wake-up is lost.
     *
     * @param act the action, which runs on the client's callback thread; its exceptions are logged
     */
    void onContended(Runnable act);

    /**
     * Attaches a value to the lock, where the next holder and {@link DistributedLock#inspect()} can read it. It
     * replaces any previous value.
     *
     * @param text the value; at most 4,000 characters, without unpaired surrogates
     * @param keepFor how long to keep the value, on the store's clock, even while the lock is free; at most ten years.
     *     An expired value takes no space. Zero keeps it for as long as the lock has a holder or a waiter. A backend
     *     with a queue but no clock accepts only zero and the maximum, 3650 days, which keeps the value until it is
     *     replaced
     * @throws IllegalArgumentException if the text or the duration is outside these limits; nothing was attached
     * @throws NotPermittedException if {@code keepFor} needs a clock and the backend has none (capability
     *     {@code STORE_TIME})
     * @throws LockLostException if the hold was lost; nothing was attached
     * @throws BackendUnavailableException if the backend could not be used; nothing was attached, and a retry is safe
     * @throws OutcomeUnknownException if the outcome is unknown; the value may have been attached, and a retry with the
     *     same value is safe
     */
    void attach(String text, Duration keepFor);

    /**
     * Returns the value that was attached to the lock when this hold was granted. No I/O.
     *
     * @return the value and its age at the moment of the grant; empty if there was none
     */
    Optional<LockInfo.AttachedValue> attached();

    /**
     * Upgrades this hold to exclusive mode, waiting without a time limit for the readers to leave.
     *
     * @return the exclusive hold
     * @throws InterruptedException if interrupted while waiting; this hold is still held
     * @throws LockException as for {@link #upgrade(AcquireOptions)}, without the timeout
     * @throws IllegalStateException if this hold was released, or another thread is changing its mode
     */
    default Hold upgrade() throws InterruptedException {
        return upgrade(AcquireOptions.defaults());
    }

    /**
     * Upgrades this hold from {@link LockMode#UPDATE} to {@link LockMode#EXCLUSIVE}, waiting for the readers to leave.
     * No writer can intervene, and no new readers are admitted during the wait. The result is a new grant with a
     * greater token, and this hold counts as released once the method returns. If the method throws for any reason
     * other than loss or release, this hold and its token are unchanged, and readers are admitted again.
     *
     * @param options {@linkplain AcquireOptions#waitAtMost(Duration) the maximum wait}, or zero not to wait; all other
     *     options remain those of this hold
     * @return the exclusive hold
     * @throws InterruptedException if interrupted while waiting; this hold is still held
     * @throws LockTimeoutException if the readers have not left in time; this hold is still held. The exception names
     *     the readers
     * @throws NotPermittedException if this hold is shared, because two readers that both wait to upgrade would
     *     deadlock
     * @throws LockLostException if the hold was lost before or while waiting
     * @throws BackendUnavailableException if the backend could not be reached; this hold is still held until its lease
     *     ends
     * @throws OutcomeUnknownException if no response arrived; this hold is still held until its lease ends, and an
     *     upgrade that was granted anyway is undone as soon as the backend can be reached
     * @throws IllegalStateException if this hold was released, or another thread is changing its mode
     * @throws IllegalArgumentException if the options specify a lease, a maximum or a minimum hold time that this hold
     *     does not have; the options with which it was acquired are always accepted
     */
    Hold upgrade(AcquireOptions options) throws InterruptedException;

    /**
     * Upgrades like {@link #upgrade(AcquireOptions)} if there are no readers now. Does not wait for readers.
     *
     * @return the exclusive hold; empty if there are readers, in which case this hold is still held
     * @throws LockException as for {@link #upgrade(AcquireOptions)}, without the timeout
     * @throws IllegalStateException if this hold was released, or another thread is changing its mode
     */
    Optional<Hold> tryUpgrade();

    /**
     * Downgrades this hold to a weaker mode without releasing the lock. The token does not change.
     *
     * @param mode {@link LockMode#UPDATE} or {@link LockMode#SHARED}, weaker than the current mode
     * @return a hold in the new mode; this hold counts as released
     * @throws NotPermittedException if the mode is not weaker
     * @throws OutcomeUnknownException if no response arrived; this hold is lost, because the backend may have admitted
     *     other holders, and the client releases the lock in the background
     * @throws LockLostException if the hold was lost
     * @throws IllegalStateException if the hold was released, or another thread is changing its mode
     */
    Hold downgrade(LockMode mode);

    /**
     * Releases this hold and stops its renewal. Waits for the backend for at most the client's request timeout. A
     * second call changes nothing and returns the same result; so does a call after loss. A client that keeps the lock
     * for its next acquire does not contact the backend. If no claim is waiting for the lock, the backend may respond
     * before the release is on its disk; the client repeats it if a crash undoes it.
     *
     * @return whether the hold was released, or had already been lost; a loss can go unreported if the lock is kept or
     *     the backend responds before the release is durable
     * @throws OutcomeUnknownException if no response arrived; the client keeps retrying in the background, and the
     *     lease eventually expires
     */
    Release release();

    /**
     * Releases like {@link #release()}, without waiting for the response. The hold becomes invalid at once, and the
     * release is sent on a thread of the client. Completing or cancelling the returned future has no effect.
     *
     * @return a future of the result of {@link #release()}; completes exceptionally with the exception that
     *     {@code release} would throw, after the client's request timeout at the latest. Its stages run on the client's
     *     callback thread
     */
    CompletableFuture<Release> releaseAsync();

    /**
     * Releases like {@link #release()}, but never throws. A loss is reported by {@link #lost()}. If the backend does
     * not respond, the release is retried in the background, so the lock may still be held when this method returns.
     */
    @Override
    void close();
}
