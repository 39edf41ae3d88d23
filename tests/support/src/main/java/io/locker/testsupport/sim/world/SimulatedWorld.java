package io.locker.testsupport.sim.world;

/** A simulated world that can be run once, from start to end. */
public interface SimulatedWorld extends CallerEnvironment {

    /** Runs the world to its end, and throws a {@link Violation} if a check fails. */
    void run();

    /**
     * Returns the number of injected faults.
     *
     * @return the number of faults, excluding network faults
     */
    long faults();
}
