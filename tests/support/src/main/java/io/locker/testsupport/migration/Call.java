package io.locker.testsupport.migration;

import java.time.Duration;

/**
 * The arguments of one call of an idiom.
 *
 * @param name the name of the lock
 * @param lease the lease that the code passes, or else that its client has
 * @param patience how long to wait, for code that limits its wait
 * @param work what to do under the lock
 */
public record Call(String name, Duration lease, Duration patience, Work work) {
    /** The lease of a call that outlasts it. A busy machine still renews it in time. */
    public static final Duration SHORT_LEASE = Duration.ofSeconds(6);

    /** The lease of all other calls. */
    public static final Duration LONG_LEASE = Duration.ofMinutes(30);

    /** The work under a lock. */
    public interface Work {
        /** Works with the lock's fencing token, or with zero if the idiom has none. */
        void run(long token) throws Exception;
    }

    /** Does the work without a token, and returns true. */
    public boolean run() throws Exception {
        work.run(0);
        return true;
    }

    /** Chooses the one of two clients that has this call's lease. */
    public <T> T choose(T withLongLease, T withShortLease) {
        return lease.equals(SHORT_LEASE) ? withShortLease : withLongLease;
    }
}
