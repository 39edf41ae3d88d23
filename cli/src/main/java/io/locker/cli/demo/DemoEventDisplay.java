package io.locker.cli.demo;

/** Shows the events to somebody. Called by one thread at a time, in the order of the events. */
interface DemoEventDisplay {

    /** Something has happened. */
    void see(DemoEvent event);

    /** Shows the outcome of the act that has just ended. */
    void hear(ActOutcome outcome);

    /** Nothing has happened until this moment of the act. */
    default void passTo(long millis) {
        // Only a drawing that grows with the time needs to know.
    }
}
