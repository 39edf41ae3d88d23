package io.locker.guards;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a resource that does not compare tokens, but accepts only the writer that <i>claimed</i> it last. Examples
 * of such claims are initializing a producer, leasing a blob, and reading an entity tag for a conditional write.
 *
 * <p>The order of the steps matters. A stale holder that checks its lock and then claims the resource can be paused in
 * between, and then locks out its successor; the resource cannot detect that. A writer must therefore claim first,
 * <i>then</i> read the lock again, and only then write.
 *
 * <ul>
 *   <li>A stale holder that claims the resource locks out the current holder, sees that the lock has passed on, and
 *       does not write.
 *   <li>The current holder's next write is refused. It sees that it still has the lock, claims again, and writes.
 *   <li>A holder that loses the lock after reading it is locked out by the next holder's claim.
 * </ul>
 *
 * <p>This class passes the claim to the callback only after it has read the lock, which enforces that order:
 *
 * <pre>{@code
 * try (var writer = new ClaimThenVerify<>(lock, hold, token -> claimProducer(token))) {
 *     writer.write(producer -> send(producer, record)); // send throws ClaimLostException when it is shut out
 * }
 * }</pre>
 *
 * <p>The resource must refuse every write under any claim but the latest, and {@link DistributedLock#inspect()} must
 * show the current state of the store. This class is not thread-safe.
 *
 * @param <C> the type of a claim, the object that a write requires. A claim that is {@link AutoCloseable} is closed
 *     when it is given up
 */
public final class ClaimThenVerify<C> implements AutoCloseable {
    /**
     * The maximum number of claims per write. Each repetition takes one more stale holder that has not read the lock
     * yet.
     */
    private static final int CLAIMS = 5;

    private final DistributedLock lock;
    private final Hold hold;
    private final Claiming<C> claiming;
    private @Nullable C claim;

    /**
     * Creates a writer. Nothing is claimed until the first write.
     *
     * @param lock the lock
     * @param hold a hold of that lock; must not be shared
     * @param claiming the function that claims the resource
     * @throws IllegalArgumentException if the hold belongs to another lock, or is shared
     */
    public ClaimThenVerify(DistributedLock lock, Hold hold, Claiming<C> claiming) {
        if (!lock.name().equals(hold.name())) {
            throw new IllegalArgumentException(
                    "The hold must belong to the given lock. lock=" + lock.name() + " hold=" + hold.name());
        }
        Offer.of(hold); // Validates the hold.
        this.lock = lock;
        this.hold = hold;
        this.claiming = claiming;
    }

    /**
     * Writes under a claim that was verified against the lock. Claims the resource on the first call, and again if the
     * writer was locked out although its hold is still valid.
     *
     * @param writing the write operation to run
     * @param <R> the type of the result
     * @return the result of the write
     * @throws StaleTokenException if the lock has passed to a later holder; this write was not made
     * @throws LockLostException if the hold was lost; this write was not made
     * @throws IllegalStateException if the hold was released; this write was not made
     * @throws BackendUnavailableException if the lock could not be read; this write was not made, and a retry is safe
     * @throws ClaimLostException if the writer was locked out repeatedly; this write was not made
     * @throws Exception if the claim function or the write operation throws an exception
     */
    public <R> R write(Writing<C, R> writing) throws Exception {
        for (int claims = 1; ; claims++) {
            C current = claim;
            if (current == null) {
                current = claimed();
            }
            try {
                return writing.write(current);
            } catch (ClaimLostException shutOut) {
                giveUp(current);
                if (claims == CLAIMS) {
                    throw shutOut;
                }
            }
        }
    }

    private C claimed() throws Exception {
        hold.check();
        C taken = claiming.claim(hold.token());
        try {
            verify();
        } catch (RuntimeException | Error notOurs) {
            giveUp(taken);
            throw notOurs;
        }
        claim = taken;
        return taken;
    }

    private void verify() {
        LockInfo now = lock.inspect();
        Offer offer = Offer.of(hold);
        boolean ours = false;
        for (LockInfo.Holder holder : now.holders()) {
            FencingToken token = holder.token();
            // The store does not know about hand-overs within this process; only the hold does.
            ours |= token.revision() == offer.token().revision();
            boolean later = token.revision() > offer.token().revision();
            if (later && holder.share().mode().conflictsWith(hold.mode())) {
                throw new StaleTokenException(offer, token);
            }
        }
        hold.check();
        if (!ours) {
            throw new LockLostException(
                    new Loss(
                            Loss.Reason.BROKEN,
                            hold.name(),
                            hold.token(),
                            "The backend has no record of the hold. " + now.explain()),
                    null,
                    null);
        }
    }

    private void giveUp(C given) {
        claim = null;
        if (given instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                // The claim is no longer used, so a failure to close it does not matter.
            }
        }
    }

    /**
     * Gives up the current claim, if any, and closes it if it is closeable. Never throws, and may be called repeatedly.
     */
    @Override
    public void close() {
        C current = claim;
        if (current != null) {
            giveUp(current);
        }
    }

    /**
     * Claims a resource.
     *
     * @param <C> the type of a claim
     */
    @FunctionalInterface
    public interface Claiming<C> {

        /**
         * Claims the resource. After this method returns, the resource must refuse all writes under earlier claims.
         *
         * @param token the token of the hold, for a resource that can store it
         * @return the claim
         * @throws Exception if the resource cannot be claimed
         */
        C claim(FencingToken token) throws Exception;
    }

    /**
     * A write operation that runs under a claim.
     *
     * @param <C> the type of a claim
     * @param <R> the type of the result
     */
    @FunctionalInterface
    public interface Writing<C, R> {

        /**
         * Writes to the resource.
         *
         * @param claim the claim to write under
         * @return any result
         * @throws ClaimLostException if the resource refused the write because another writer has claimed it; the write
         *     is retried
         * @throws Exception if the write fails for any other reason; the exception is propagated
         */
        R write(C claim) throws Exception;
    }
}
