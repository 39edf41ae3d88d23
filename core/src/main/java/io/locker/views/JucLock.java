package io.locker.views;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.LostMonitorException;
import io.locker.api.ReentrantDistributedLock;
import io.locker.api.ReentrantDistributedReadWriteLock;
import io.locker.api.Release;
import io.locker.internal.concurrent.Futures;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Lock} view of a lock, owned by a thread that may re-enter it and keeps the token of its first entry.
 *
 * <p>A thread whose hold was lost is still in its critical section, and cannot re-enter until it has unlocked.
 * Reporting success would be wrong, an ordinary refusal would suggest that the thread has nothing to unlock, and a new
 * grant would cover work that began under the old one. Re-entry therefore throws an exception, as unlocking does.
 */
public final class JucLock implements ReentrantDistributedLock {
    private static final Duration LONGEST_WAIT = Duration.ofDays(3650);

    private final DistributedLock lock;
    private final AcquireOptions options;
    private final BooleanSupplier isCallbackThread;
    private final Map<Owner, Entry> entries;

    /** What a thread holds, and how often it has entered to read and to write. Touched by that thread only. */
    private static final class Entry {
        private Hold hold;
        private int reads;
        private int writes;

        Entry(Hold hold) {
            this.hold = hold;
        }

        LostMonitorException lost(LockLostException cause) {
            return new LostMonitorException(cause.loss(), reads + writes);
        }
    }

    private record Owner(LockName name, Thread thread) {}

    /** Creates views that share their owners, so a thread can re-enter through any of them. Stores only held locks. */
    public static final class Registry {
        private final Map<Owner, Entry> entries = new ConcurrentHashMap<>();

        public JucLock viewOf(DistributedLock lock, AcquireOptions options, BooleanSupplier isCallbackThread) {
            return new JucLock(lock, options, isCallbackThread, entries);
        }
    }

    private record ReadWriteView(ReentrantDistributedLock readLock, ReentrantDistributedLock writeLock)
            implements ReentrantDistributedReadWriteLock {}

    /**
     * Creates an unlocked view.
     *
     * @param isCallbackThread whether the caller is the thread that completes the futures of the lock's client
     */
    public JucLock(DistributedLock lock, AcquireOptions options, BooleanSupplier isCallbackThread) {
        this(lock, options, isCallbackThread, new ConcurrentHashMap<>());
    }

    private JucLock(
            DistributedLock lock, AcquireOptions options, BooleanSupplier isCallbackThread, Map<Owner, Entry> entries) {
        this.lock = lock;
        this.options = options;
        this.isCallbackThread = isCallbackThread;
        this.entries = entries;
    }

    /** Pairs this view of an exclusive lock with a read lock. The two share their options, and one hold per thread. */
    public ReentrantDistributedReadWriteLock withReadLock() {
        return new ReadWriteView(new JucLock(lock.shared(), options, isCallbackThread, entries), this);
    }

    private boolean reads() {
        return lock.mode() == LockMode.SHARED;
    }

    private void count(Entry entry, int change) {
        if (reads()) {
            entry.reads += change;
        } else {
            entry.writes += change;
        }
    }

    private boolean readerWantsToWrite() {
        Entry entry = entries.get(owner());
        return entry != null && !reads() && entry.writes == 0;
    }

    private static void refuseIfLost(Entry entry) {
        try {
            entry.hold.check();
        } catch (LockLostException e) {
            throw entry.lost(e);
        }
    }

    /** Lets the thread in again if it is inside and its hold lasts; false if it is not inside. */
    private boolean enterAgain() {
        @Nullable Entry entry = entries.get(owner());
        if (entry == null) {
            return false;
        }
        refuseIfLost(entry);
        if (readerWantsToWrite()) {
            throw new IllegalMonitorStateException(
                    "A thread that holds the read lock cannot acquire the write lock; unlock the read lock first. name="
                            + lock.name().value());
        }
        count(entry, 1);
        return true;
    }

    private void enter(Hold hold) {
        Entry entry = new Entry(hold);
        count(entry, 1);
        entries.put(owner(), entry);
    }

    private static void throwIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("The thread was interrupted before it asked for the lock.");
        }
    }

    @Override
    public void lock() {
        if (enterAgain()) {
            return;
        }
        try {
            enter(lock.acquire(options));
        } catch (InterruptedException e) {
            try {
                if (isCallbackThread.getAsBoolean()) {
                    throw new IllegalStateException(
                            "An interrupted callback would wait for its own thread; use acquireAsync() there. name="
                                    + lock.name().value(),
                            e);
                }
                enter(Futures.join(lock.acquireAsync(options)));
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        throwIfInterrupted();
        if (!enterAgain()) {
            enter(lock.acquire(options));
        }
    }

    @Override
    public boolean tryLock() {
        if (readerWantsToWrite()) {
            return false;
        }
        if (enterAgain()) {
            return true;
        }
        Optional<Hold> hold = lock.tryAcquire(options);
        hold.ifPresent(this::enter);
        return hold.isPresent();
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        throwIfInterrupted();
        if (readerWantsToWrite()) {
            return false;
        }
        if (enterAgain()) {
            return true;
        }
        Duration wait = Duration.ofNanos(Math.max(0, unit.toNanos(time)));
        try {
            enter(lock.acquire(options.waitAtMost(wait.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait)));
            return true;
        } catch (LockTimeoutException e) {
            return false;
        }
    }

    private Owner owner() {
        return new Owner(lock.name(), Thread.currentThread());
    }

    private Entry requireHeld() {
        if (!isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("The thread does not hold this lock. name="
                    + lock.name().value() + " thread=" + Thread.currentThread().getName());
        }
        return Objects.requireNonNull(entries.get(owner()));
    }

    @Override
    public FencingToken token() {
        return requireHeld().hold.token();
    }

    @Override
    public boolean isHeldByCurrentThread() {
        return getHoldCount() > 0;
    }

    @Override
    public boolean isValid() {
        return isHeldByCurrentThread() && requireHeld().hold.isValid();
    }

    @Override
    public int getHoldCount() {
        Entry entry = entries.get(owner());
        if (entry == null) {
            return 0;
        }
        return reads() ? entry.reads : entry.writes;
    }

    @Override
    public void unlock() {
        Entry entry = requireHeld();
        count(entry, -1);
        if (entry.reads + entry.writes == 0) {
            entries.remove(owner());
            if (entry.hold.release() == Release.ALREADY_LOST) {
                refuseIfLost(entry);
            }
        } else if (!reads() && entry.writes == 0) {
            goOnReading(entry);
        }
    }

    private static void goOnReading(Entry entry) {
        try {
            entry.hold = entry.hold.downgrade(LockMode.SHARED);
        } catch (LockLostException e) {
            throw entry.lost(e);
        }
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("A distributed lock does not support conditions. name="
                + lock.name().value());
    }
}
