package io.locker.jobs.scheduling;

/** What an attempt has found in place of a run that it could claim. Each states the reason for a skipped tick. */
enum Finding {
    /** The backend has failed, and a retry may succeed. */
    OUTAGE("the backend has failed"),
    /** The run has ended elsewhere, its tick is recorded without a claim, or the interval has not passed. */
    NOT_DUE("another instance has run it"),
    /** Another client has claimed the tick, and has not recorded a start. */
    CLAIMED_ELSEWHERE("another instance has claimed it"),
    /** Another client has recorded the tick's start, and not its end. */
    STARTED_ELSEWHERE("another instance runs it"),
    PAUSED("the job is paused"),
    /** The lock is held for another recorded run. */
    RUNNING("an earlier run is in progress"),
    /** A run that was in progress at an earlier attempt has really been at work. */
    FELL_INTO_RUN("an earlier run was in progress"),
    /** The lock is free again, or held by an instance that runs nothing, perhaps because it is cut off. */
    HELD_IDLY("another instance holds the lock"),
    /** The lock is held by ShedLock's provider. */
    HELD_BY_SHEDLOCK("ShedLock runs the job"),
    /** The holder has finished, and only its minimum hold time keeps the lock. */
    HELD_AFTER_WORK("another scheduler has run the job"),
    HELD_BY_STRANGER("another program holds the lock"),
    /** The user may not inspect the lock. */
    HELD_BY_UNKNOWN("the lock is held"),
    EXPIRED("the time for it has passed");

    private final String reason;

    Finding(String reason) {
        this.reason = reason;
    }

    /** Returns why the run does not begin here, for people. */
    String reason() {
        return reason;
    }

    /** Returns whether a scheduler that records no runs has taken the work on. */
    boolean isWorkOfAnotherScheduler() {
        return this == HELD_BY_SHEDLOCK || this == HELD_AFTER_WORK;
    }
}
