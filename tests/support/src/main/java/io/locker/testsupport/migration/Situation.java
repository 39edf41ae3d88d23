package io.locker.testsupport.migration;

/** What a call of an idiom meets. */
public enum Situation {
    /** Nobody has the lock. */
    FREE,
    /** Another process has the lock. */
    BUSY,
    /** The work calls the idiom again, with the same name. */
    RE_ENTERED,
    /** The work outlasts the lease. */
    PAST_ITS_LEASE,
    /** The lock is broken during the work. */
    LOST
}
