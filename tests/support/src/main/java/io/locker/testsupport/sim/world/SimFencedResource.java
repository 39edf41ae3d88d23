package io.locker.testsupport.sim.world;

import java.util.Map;
import java.util.TreeMap;

/**
 * A simulated resource that accepts a write only if its token is at least as great as any token seen before. It checks
 * the accepted writes independently of the guard, so that a missing guard is detected.
 */
public final class SimFencedResource {
    private final Trace trace;
    private final boolean guarded;
    private final Map<String, Long> greatestSeen = new TreeMap<>();
    private final Map<String, Long> greatestAccepted = new TreeMap<>();
    private long refused;

    /**
     * Creates a resource.
     *
     * @param trace the trace in which to record events
     * @param guarded whether the resource refuses outdated tokens
     */
    public SimFencedResource(Trace trace, boolean guarded) {
        this.trace = trace;
        this.guarded = guarded;
    }

    /**
     * Handles a write with the given token.
     *
     * @param name the name of the lock
     * @param token the token of the hold that wrote
     */
    public void write(String name, long token) {
        if (guarded && token < greatestSeen.getOrDefault(name, 0L)) {
            refused++;
            trace.note("resource refuses", token, name);
            return;
        }
        greatestSeen.put(name, token);
        trace.note("resource accepts", token, name);
        long before = greatestAccepted.getOrDefault(name, 0L);
        if (token < before) {
            throw new Violation(
                    CheckedProperty.FENCE,
                    "The resource accepted an older token after a newer one. name=" + name + " token=" + token
                            + " newer=" + before);
        }
        greatestAccepted.put(name, token);
    }

    /**
     * Returns the number of refused writes.
     *
     * @return the number
     */
    public long refused() {
        return refused;
    }
}
