package io.locker.spi;

/** The questions about health that a {@link Checkup} answers for every backend. Later versions may add constants. */
public enum Question {
    /** Can a lock be taken now? */
    LOCK_NOW,
    /** Does a lock survive a restart? */
    RESTART,
    /** Does a lock survive the loss of one more member? */
    MEMBER_LOSS,
    /** Is space or a quota running out? */
    SPACE,
    /** Can something else, such as eviction or retention, delete Locker's records? */
    DELETION,
    /** Do all hosts of the address lead to one store? */
    ONE_STORE
}
