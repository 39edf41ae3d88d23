package io.locker.testkit.sim.world;

/** A world that can be run from its beginning to its end, once. */
public interface SimulatedWorld extends CallerEnvironment {

    /** Lets everything happen; a {@link Violation} says what must not. */
    void run();

    /**
     * Returns how many faults happened.
     *
     * @return the number, without those of the network
     */
    long faults();
}
