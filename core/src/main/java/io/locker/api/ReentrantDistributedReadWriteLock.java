package io.locker.api;

import java.util.concurrent.locks.ReadWriteLock;

/**
 * A read lock and a write lock that are owned by threads, which may acquire them again. All instances that one client
 * returns for a name are the same pair of locks.
 *
 * <p>A writer may also take the read lock. If it then unlocks the write lock, it continues as a reader, and no other
 * writer can intervene. A reader cannot take the write lock, as it would wait for itself: {@code tryLock} returns false
 * at once, and the other methods throw an {@link IllegalMonitorStateException}.
 */
public interface ReentrantDistributedReadWriteLock extends ReadWriteLock {

    /**
     * Returns the shared lock, without locking it. No I/O.
     *
     * @return the read lock
     */
    @Override
    ReentrantDistributedLock readLock();

    /**
     * Returns the exclusive lock, without locking it. No I/O.
     *
     * @return the write lock, which is the same lock as the client's {@code reentrantLock} of this name
     */
    @Override
    ReentrantDistributedLock writeLock();
}
