package io.locker.testsupport.races;

/** What the subject is doing when the ending comes. */
enum Operation {
    ACQUIRE,
    HAND_OVER,
    RELEASE,
    UPGRADE,
    DOWNGRADE,
    TICKET,
    SEVERAL_LOCKS,
    KEPT_LOCK,
    ELECTION,
    SHARDS,
    MERGE,
    SINGLE_FLIGHT,
    JOB;

    /** Brings the clients into the starting state, and registers the threads that race. */
    void prepare(Race race) throws InterruptedException {
        LockOperations locks = new LockOperations(race);
        WorkOperations work = new WorkOperations(race);
        switch (this) {
            case ACQUIRE -> locks.acquire();
            case HAND_OVER -> locks.handOver();
            case RELEASE -> locks.release();
            case UPGRADE -> locks.upgrade();
            case DOWNGRADE -> locks.downgrade();
            case TICKET -> locks.ticket();
            case SEVERAL_LOCKS -> locks.severalLocks();
            case KEPT_LOCK -> locks.keptLock();
            case ELECTION -> work.election();
            case SHARDS -> work.shards();
            case MERGE -> work.merge();
            case SINGLE_FLIGHT -> work.singleFlight();
            case JOB -> work.job();
        }
    }
}
