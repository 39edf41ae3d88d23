package io.locker.test;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.WorkerOptions;
import io.locker.driver.ClientSettings;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A real {@link Locker} on an in-memory store, with methods that inject failures. Each instance has its own locks. The
 * lease is a week, so a test that stops in a debugger loses no hold. Thread-safe.
 */
public final class TestLocker implements AutoCloseable {
    private static final Duration LEASE = Duration.ofDays(7);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(10);

    static {
        // If the core is on the module path, initializing Locker gives the class path access to its internal packages.
        try {
            MethodHandles.lookup().ensureInitialized(Locker.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private final SkippingClock clock = new SkippingClock();
    private final List<Hold> heldElsewhere = new CopyOnWriteArrayList<>();
    private final UnreliableStore store;
    private final Locker locker;
    private final Locker otherProcess;
    private final OtherLeaders otherLeaders;

    /** Opens a client on an empty store. */
    public TestLocker() {
        StoreBackend memory = (StoreBackend) new MemoryBackendProvider()
                .open(new BackendProvider.OpenRequest(BackendUri.parse("memory:"), REQUEST_TIMEOUT, clock));
        // LockerOptions.defaults() may ask DNS for the name of this host.
        LockerOptions options = new LockerOptions(
                LEASE,
                REQUEST_TIMEOUT,
                "test",
                clock,
                false,
                LEASE,
                WorkerOptions.defaults(),
                ClientSettings.DEFAULT_MAX_CLAIMS);
        store = new UnreliableStore(memory, clock);
        locker = Locker.using(store, options);
        otherProcess =
                Locker.using(memory, options.withHolder(OtherLeaders.NAME).withLease(Duration.ofDays(3650)));
        otherLeaders = new OtherLeaders(locker, otherProcess);
    }

    /** {@return the client for the code under test} */
    public Locker locker() {
        return locker;
    }

    /**
     * Takes a lock as another process would, so that the code under test finds it busy.
     *
     * @param name the lock
     * @return the other process's hold; close it to let the code under test acquire the lock
     * @throws IllegalStateException if the lock is not free
     */
    public Hold holdElsewhere(String name) {
        DistributedLock lock = otherProcess.lock(name);
        Hold hold = lock.tryAcquire()
                .orElseThrow(() -> new IllegalStateException(
                        "The lock is not free. " + lock.inspect().explain()));
        heldElsewhere.add(hold);
        return hold;
    }

    /**
     * Returns whether a lock is held, even while requests are refused or delayed.
     *
     * @param name the lock
     * @return true if the lock is held
     */
    public boolean isLocked(String name) {
        // The record names an expired holder until somebody else asks for the lock.
        return otherProcess.lock(name).inspect().holders().stream()
                .anyMatch(holder -> holder.grant().released()
                        || store.sessions().bury(Set.of(holder.session())).isEmpty());
    }

    /**
     * Breaks a lock, as an operator would. The holds that the code under test has on it are invalid when this returns.
     * The request goes through {@link #locker()}, so it is delayed and refused like the others.
     *
     * @param name the lock
     */
    public void breakLock(String name) {
        locker.lock(name).breakHolds("The test broke the lock.");
    }

    /**
     * Makes another process the leader of an election, until {@link #giveLead} or {@link #reset}. If the code under
     * test leads, it has lost the lead when this returns, and its method or body is interrupted. The lock is broken as
     * by {@link #breakLock}.
     *
     * @param election the name of the election, which the code under test need not have joined yet
     * @throws IllegalStateException if the lead has not passed on within a minute
     */
    public void takeLead(String election) {
        otherLeaders.take(election);
    }

    /**
     * Ends the lead of the other process, if it has it, and waits until the code under test has become the leader. Its
     * method or body then starts on its own thread. A candidate that backs off after failures takes up to 30 seconds,
     * unless you {@linkplain #advance advance} the clock first.
     *
     * @param election the name of the election
     * @throws IllegalStateException if the code under test has not joined the election, or does not lead in a minute
     */
    public void giveLead(String election) {
        otherLeaders.give(election);
    }

    /**
     * Expires all holds of the code under test by advancing the clock eight days, as if its process had paused. The
     * holds are invalid when this method returns.
     *
     * <p>For a moment, a {@code tryAcquire} of the code under test may still find those locks busy.
     */
    public void expireHolds() {
        advance(LEASE.plusDays(1));
    }

    /**
     * Advances the clock, for {@code maxHold}, {@code holdAtLeast}, wait timeouts and the periods of jobs. A hold whose
     * lease is shorter than that time is lost.
     *
     * @param time the time to skip; must not be negative
     */
    public void advance(Duration time) {
        clock.skip(notNegative(time));
    }

    /**
     * Delays every lock request. Heartbeats are not affected.
     *
     * @param delay the delay; must not be negative
     */
    public void delayRequests(Duration delay) {
        store.delay(notNegative(delay));
    }

    /**
     * Fails every lock request with a {@link BackendUnavailableException}. A call without a time limit throws it at
     * once, and a call with a limit retries until that has elapsed. A release ends without its outcome, and takes
     * effect after {@link #reset}. Heartbeats, and claims that are already queued, are not affected.
     */
    public void refuseRequests() {
        store.refuse(true);
    }

    /** Stops delaying and refusing requests, and ends the holds and leads of the other process. */
    public void reset() {
        store.refuse(false);
        store.delay(Duration.ZERO);
        for (Hold hold : List.copyOf(heldElsewhere)) {
            heldElsewhere.remove(hold);
            hold.close();
        }
        otherLeaders.leaveAll();
    }

    private static Duration notNegative(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("The duration must not be negative. time=" + DurationText.of(time));
        }
        return time;
    }

    @Override
    public void close() {
        reset();
        locker.close();
        otherProcess.close();
    }
}
