package io.locker.spring;

import io.locker.api.Leadership;

/**
 * Keeps a former leader from writing to the database. Inject this bean, and call it first in each transaction of a
 * {@link WhileLeader} method. It uses the same table as {@code @Locked(guard = true)}, and creates it in the default
 * database if it is missing. It cannot guard a transaction of R2DBC.
 */
@FunctionalInterface
public interface LeaderGuard {

    /**
     * Checks the lead's fencing token in the calling thread's JPA or JDBC transaction. Waits, for at most the request
     * timeout, until the guarded transaction of an earlier leader has ended. The transaction does not commit if the
     * lead is lost meanwhile. Any thread may call this method, but the guarded transactions of an election take turns.
     * Let each exception roll the transaction back.
     *
     * @param lead the leadership on whose behalf the transaction works
     * @throws io.locker.guards.StaleTokenException if a later leader has already been there
     * @throws io.locker.api.LockLostException if the lead is lost
     * @throws java.util.concurrent.CancellationException if the lead has ended, and the thread is still interrupted;
     *     this ends a loop that never waits
     * @throws IllegalStateException if the thread is in no such transaction, or the lead has passed on
     */
    void check(Leadership lead);
}
