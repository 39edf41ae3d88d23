package io.locker.internal.framework;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.Optional;

/** Decides between {@code locker.at} and {@code locker.use}. It never guesses, because that could move the locks. */
public final class BackendChoice {
    public static final String AT = "locker.at";
    public static final String USE = "locker.use";

    private static final Logger LOG = System.getLogger(BackendChoice.class.getName());

    private BackendChoice() {}

    /**
     * Returns the address of the locks, or nothing if {@code locker.use} applies.
     *
     * @param uses the values that the framework accepts for {@code locker.use}, as a phrase
     * @param detailsOfUse the properties that have a meaning only beside {@code locker.use}
     * @throws RuntimeException if the properties name no backend, or contradict each other
     */
    public static Optional<String> address(PropertyLookup properties, String uses, Collection<String> detailsOfUse) {
        Optional<String> at = properties.text(AT);
        boolean hasUse = properties.text(USE).isPresent();
        if (at.isEmpty()) {
            if (!hasUse) {
                throw properties.refusal(
                        "Set either locker.at to an address such as redis://localhost, or locker.use to " + uses + ".");
            }
            return at;
        }
        if (at.get().startsWith("memory:")) {
            return !hasUse || memoryOverridesUse(properties) ? at : Optional.empty();
        }
        if (hasUse) {
            throw properties.conflict(
                    "Set either locker.at or locker.use, but not both; remove one, or override it with an empty value."
                            + " If LOCKER_AT is meant for the command, give the command --at instead.",
                    AT,
                    USE);
        }
        for (String detail : detailsOfUse) {
            if (properties.text(detail).isPresent()) {
                throw properties.conflict(
                        "The first setting requires locker.use; an address has its own parameters.", detail, AT);
            }
        }
        return at;
    }

    /** A test can replace the application's backend, but a default cannot replace that of production. */
    private static boolean memoryOverridesUse(PropertyLookup properties) {
        int order = properties.comparePrecedence(AT, USE);
        if (order == 0) {
            throw new IllegalArgumentException(
                    "locker.at=memory: and locker.use come from the same source, so neither overrides the other;"
                            + " remove one, or move it to a profile or to the properties of a test."
                            + properties.fieldsOf(AT, USE));
        }
        if (order > 0) {
            LOG.log(
                    Level.WARNING,
                    "locker.at=memory: overrides locker.use; the locks apply only within this process. source="
                            + PropertyLookup.quote(properties.sourceOf(AT)));
        }
        return order > 0;
    }
}
