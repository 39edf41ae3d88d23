package io.locker.sharding;

import io.locker.api.OwnedShard;
import io.locker.sharding.StartBackoff.Starts;

/** Runs the program's code for the shards of one member: a listener, or a body for each shard. Thread-safe. */
interface ShardWorkers {

    /** Returns the work on a shard that the member has just acquired. */
    ShardWork newWork(OwnedShard shard);

    /** Returns how the starts have gone so far. */
    Starts starts();

    /** Waits until further work could start at once, and returns whether that was in time. */
    boolean awaitReady(long nanos);

    /** Returns whether the member has waited for the program's code for longer than the given time. */
    boolean isOverdue(long nanos);

    /** Returns whether code that is overdue keeps the member from starting other shards. */
    boolean startsInTurn();

    /** Returns whether this thread is running the program's code. */
    boolean isWorkerThread();
}
