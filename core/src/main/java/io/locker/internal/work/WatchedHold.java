package io.locker.internal.work;

import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.spi.TimeSource;
import org.jspecify.annotations.Nullable;

/** A hold of Locker's own, which knows the work that runs under it. It follows its grant through changes of mode. */
public interface WatchedHold {

    /** A hold that stands for another one. */
    interface View {
        /** Returns the hold to which calls are forwarded. */
        Hold delegate();
    }

    /** A hold that leaves the watching to its grant. */
    interface OfGrant {
        /** Returns what stays the same when the hold changes its mode. */
        WatchedHold heldGrant();
    }

    /** Tells the watch of every later loss, until it is removed. */
    void addWatch(LossWatch watch);

    /** Forgets the watch. */
    void removeWatch(LossWatch watch);

    /** Returns the loss, or null if the hold is valid or its holder has released it. No I/O. */
    @Nullable
    Loss knownLoss();

    /** Returns the clock of the hold's client. */
    TimeSource time();

    /** Returns false if the client knows that an interrupt would close a database of this process. */
    boolean mayInterrupt();

    /** Returns the hold behind a view; null for an application's own implementation. */
    static @Nullable WatchedHold behind(Hold hold) {
        if (hold instanceof View view) {
            return behind(view.delegate());
        }
        if (hold instanceof OfGrant own) {
            return own.heldGrant();
        }
        return hold instanceof WatchedHold own ? own : null;
    }

    /** Returns the loss of any kind of hold, or null if it is valid or its holder has released it. */
    static @Nullable Loss lossOf(Hold hold) {
        WatchedHold own = behind(hold);
        if (own != null) {
            return own.knownLoss();
        }
        try {
            if (!hold.isValid()) {
                hold.check();
            }
            return null;
        } catch (LockLostException lost) {
            return lost.loss();
        } catch (IllegalStateException released) {
            return null;
        }
    }
}
