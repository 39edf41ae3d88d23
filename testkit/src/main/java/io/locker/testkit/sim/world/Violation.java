package io.locker.testkit.sim.world;

/** Thrown when a simulated world violates a checked property. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final CheckedProperty checker;

    /**
     * Creates a violation of the given property.
     *
     * @param checker who noticed
     * @param message one constant sentence, then fields
     */
    public Violation(CheckedProperty checker, String message) {
        super(message);
        this.checker = checker;
    }

    /**
     * Returns the property that was violated.
     *
     * @return the checker
     */
    public CheckedProperty checker() {
        return checker;
    }
}
