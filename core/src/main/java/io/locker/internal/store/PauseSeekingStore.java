package io.locker.internal.store;

/** A store whose reads show only those pauses of grants that this client's grants or heartbeats have revealed. */
public interface PauseSeekingStore {
    /** Finds out whether there is a pause, if this user can, so that the next reads show it. */
    void lookForPause();
}
