package io.locker.api;

import java.util.concurrent.locks.Lock;

/**
 * A lock that is owned by a thread, which may acquire it again. It is exclusive, unless it is a
 * {@linkplain ReentrantDistributedReadWriteLock#readLock() read lock}. All instances that one client returns for a name
 * and a mode are the same lock. Losses and interrupts are reported as by {@link DistributedLock#asJucLock()}.
 */
public interface ReentrantDistributedLock extends Lock {

    /**
     * Returns the fencing token of the current thread's hold. Re-entry does not change it. No I/O.
     *
     * @return the token, even if the hold has been lost
     * @throws IllegalMonitorStateException if the current thread has not locked this lock
     */
    FencingToken token();

    /**
     * Returns whether the current thread has locked this lock and not yet unlocked it. The result stays true after a
     * loss, because the thread must still unlock; see {@link #isValid()}. No I/O.
     *
     * @return whether the hold count is positive
     */
    boolean isHeldByCurrentThread();

    /**
     * Returns whether the current thread holds this lock and has not lost it. To decide whether to unlock, use
     * {@link #isHeldByCurrentThread()} instead. No I/O.
     *
     * @return whether the thread has a {@linkplain Hold#isValid() valid} hold
     */
    boolean isValid();

    /**
     * Returns how many times the current thread must unlock to release this lock. No I/O.
     *
     * @return the hold count, or zero if the thread does not hold the lock
     */
    int getHoldCount();
}
