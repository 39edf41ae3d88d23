package io.locker.testkit;

import io.locker.Locker;
import io.locker.api.LockName;
import io.locker.protocol.CarriedRecord;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A listener that records the wake-ups of a session. */
public final class WakeRecorder implements WakeListener {
    static {
        // If the core is on the module path, initializing Locker gives the class path access to its internal packages.
        try {
            MethodHandles.lookup().ensureInitialized(Locker.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private final Queue<LockName> names = new ConcurrentLinkedQueue<>();
    private final Queue<CarriedRecord> carried = new ConcurrentLinkedQueue<>();
    private final AtomicInteger gaps = new AtomicInteger();

    /** Creates an empty recorder. */
    public WakeRecorder() {}

    @Override
    public void wake(LockName name) {
        names.add(name);
    }

    @Override
    public void wake(LockName name, LockRecord written, boolean hasInbox) {
        carried.add(new CarriedRecord(written, hasInbox));
        wake(name);
    }

    /**
     * Returns the records that wake-ups have carried.
     *
     * @return the records, in the order of their arrival
     */
    public List<CarriedRecord> carried() {
        return List.copyOf(carried);
    }

    @Override
    public void gap() {
        gaps.incrementAndGet();
    }

    /**
     * Returns whether a wake-up has arrived for the given lock.
     *
     * @param name the name of the lock
     * @return true if at least one wake-up has arrived
     */
    public boolean heard(LockName name) {
        return names.contains(name);
    }

    /**
     * Returns the number of wake-ups received.
     *
     * @return the total for all locks
     */
    public int count() {
        return names.size();
    }

    /**
     * Returns the number of times that wake-ups may have been lost.
     *
     * @return the number of times
     */
    public int gaps() {
        return gaps.get();
    }
}
