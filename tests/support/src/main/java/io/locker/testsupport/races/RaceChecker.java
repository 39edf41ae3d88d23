package io.locker.testsupport.races;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.OutcomeUnknownException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Judges every scenario, and keeps the first fault. No verdict depends on how fast a thread runs. A check that
 * something happens simply waits for it, and {@link RaceSupervisor} reports the hang.
 *
 * <p>Two holds that exclude each other are never valid at once, and the later one has the greater token. After a break,
 * holds may overlap, and those seen since then only need different tokens. A hold whose grant is gone becomes invalid,
 * and reports its loss. Afterwards the lock is free, before the clients are closed.
 *
 * <p>The scenarios report the rest: every call must return without waiting for the request timeout, no thread may die
 * of an exception, and a call may fail only in a way that the ending explains. After half a second on the race's clock,
 * any {@code LockException} is accepted.
 */
final class RaceChecker {
    private final AtomicReference<@Nullable Throwable> fault = new AtomicReference<>();
    private final Queue<Hold> all = new ConcurrentLinkedQueue<>();
    private final Queue<Listener> listeners = new ConcurrentLinkedQueue<>();
    private final List<Sighting> sightings = new ArrayList<>();
    private boolean breakBegan;

    /** A hold that was seen to be valid, and the mode on which its holder relies. */
    private record Sighting(Hold hold, LockMode mode, boolean beforeBreak) {}

    /** The future that a holder got from {@link Hold#lost} during the race. */
    private record Listener(Hold hold, CompletableFuture<?> lost) {}

    void listenForLoss(Hold hold) {
        listeners.add(new Listener(hold, hold.lost()));
    }

    void report(Throwable failure) {
        fault.compareAndSet(null, failure);
    }

    @Nullable
    Throwable fault() {
        return fault.get();
    }

    void require(boolean condition, String otherwise) {
        if (!condition) {
            report(new AssertionError(otherwise));
        }
    }

    /** A broken hold stays valid until its client hears of the break, and may even be handed over meanwhile. */
    synchronized void beginBreak() {
        breakBegan = true;
    }

    /** Checks exclusion and tokens. No hold becomes valid again, so one that is valid after a later one overlaps it. */
    synchronized Hold granted(Hold hold) {
        all.add(hold);
        if (hold.isValid()) {
            for (Sighting earlier : sightings) {
                if (earlier.hold.name().equals(hold.name())
                        && earlier.mode.conflictsWith(hold.mode())
                        && !earlier.hold.equals(hold)) {
                    compare(earlier, hold);
                }
            }
            sightings.add(new Sighting(hold, hold.mode(), !breakBegan));
        }
        return hold;
    }

    private void compare(Sighting earlier, Hold later) {
        boolean overlap = earlier.hold.isValid();
        int order = later.token().compareTo(earlier.hold.token());
        String fields = " earlier=" + earlier.hold + " later=" + later;
        require(!overlap || breakBegan, "Two holds that exclude each other are valid." + fields);
        require(earlier.beforeBreak ? order > 0 : order != 0, "The token has not risen." + fields);
    }

    /** Records that a holder is about to downgrade, and no longer relies on excluding readers. */
    synchronized void beginDowngrade(Hold hold) {
        sightings.replaceAll(one -> one.hold.equals(hold) ? new Sighting(hold, LockMode.SHARED, one.beforeBreak) : one);
    }

    /** Waits until a hold has ended, unless the backend has its grant. */
    void awaitEndUnlessGranted(Hold hold, LockInfo lock, RaceClock clock) {
        if (lock.holders().stream().noneMatch(holder -> holder.session().equals(hold.session()))) {
            clock.awaitTrue(() -> !hold.isValid());
        }
    }

    /** Waits until every hold is released, or has reported its loss. */
    void awaitEndOfAllHolds(RaceClock clock) {
        for (Hold hold : all) {
            clock.awaitTrue(() -> !hold.isValid());
            if (isLost(hold)) {
                hold.lost().join();
            }
        }
        listeners.stream().filter(one -> isLost(one.hold)).forEach(one -> one.lost.join());
    }

    private static boolean isLost(Hold hold) {
        try {
            hold.check();
            return false;
        } catch (LockLostException | IllegalStateException ended) {
            return ended instanceof LockLostException;
        }
    }

    /** Waits until a lock is free. The clients must still be open, because closing them would hide a leaked claim. */
    void awaitFree(DistributedLock lock, RaceClock clock) {
        clock.awaitTrue(() -> {
            try {
                Optional<Hold> hold = lock.tryAcquire();
                hold.map(this::granted).ifPresent(Hold::close);
                return hold.isPresent();
            } catch (BackendUnavailableException | OutcomeUnknownException reconnecting) {
                return false;
            }
        });
    }
}
