package io.locker.internal.framework;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;

/** Decides between {@code locker.at=memory:} and {@code locker.use} if an application has both. */
public final class MemoryOverride {
    private static final Logger LOG = System.getLogger(MemoryOverride.class.getName());

    private MemoryOverride() {}

    /**
     * Returns whether the locks are in memory, and warns if so. Thus a test can replace the application's backend, but
     * a default cannot replace that of production.
     *
     * @param precedence orders the names of two properties by their sources; the greater one overrides the other
     * @throws IllegalArgumentException if neither property has precedence
     */
    public static boolean applies(Comparator<String> precedence) {
        int order = precedence.compare("locker.at", "locker.use");
        if (order == 0) {
            throw new IllegalArgumentException("locker.at=memory: and locker.use come from the same source, so neither"
                    + " overrides the other; remove one, or move it to a profile or to the properties of a test.");
        }
        if (order > 0) {
            LOG.log(Level.WARNING, "locker.at=memory: overrides locker.use; the locks apply only within this process.");
        }
        return order > 0;
    }
}
