package io.locker.jobs;

/** Hears of the outages that delay the records of a run. Any thread may call it. */
public interface OutageListener {
    /** Leaves each run to log its own failure. */
    OutageListener NONE = new OutageListener() {};

    /** Called when a write has failed and will be repeated. Returns whether this listener sees to the log. */
    default boolean recordDelayed(RuntimeException failure) {
        return false;
    }

    /** Called when a delayed record of a run's end has arrived. */
    default void recordArrived() {}
}
