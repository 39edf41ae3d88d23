package io.locker.testsupport.races;

/** Varies the order in which the threads of one race run. */
public interface Interleaver {
    /** Returns after how many ticks an unfinished race counts as hung; at most 400. Tick n lasts n milliseconds. */
    int maxTicks();

    /** Reports whether the threads are racing. Their order during the set-up and the final checks need not vary. */
    void setRacing(boolean racing);

    /** Called on each thread that reads the clock or sets a timer. May delay that thread. */
    default void onClockAccess() {}
}
