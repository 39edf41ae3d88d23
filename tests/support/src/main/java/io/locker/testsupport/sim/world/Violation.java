package io.locker.testsupport.sim.world;

/** Thrown when a simulated world violates a checked property. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final CheckedProperty checker;

    /**
     * Creates a violation of the given property.
     *
     * @param checker the violated property
     * @param message a constant sentence followed by key=value fields
     */
    public Violation(CheckedProperty checker, String message) {
        super(message);
        this.checker = checker;
    }

    /**
     * Returns the property that was violated.
     *
     * @return the property
     */
    public CheckedProperty checker() {
        return checker;
    }
}
