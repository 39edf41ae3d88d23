package io.locker.testsupport.sim.table;

/** What can go wrong in a world of processes that share a table. */
enum TableWorldFault {
    /** The network between a process and all others is cut, one way or both. */
    PARTITION,
    /** A process stands still. */
    FREEZE,
    /** A machine sleeps, and its clock with it. */
    SUSPEND,
    /** A process ends without goodbye, and another begins: it joins by the newest snapshot. */
    CRASH,
    /** All deliveries of a log end, and are begun anew; something goes wrong inside a service. */
    RESTART,
    /** The log loses its latest entries; something goes wrong inside a service. */
    LOSE_TAIL
}
