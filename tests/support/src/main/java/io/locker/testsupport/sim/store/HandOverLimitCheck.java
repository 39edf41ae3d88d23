package io.locker.testsupport.sim.store;

import io.locker.protocol.StoreLockSettings.HandOverLimits;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.Violation;
import java.util.Map;
import java.util.TreeMap;

/** Checks that a process which hands a lock on inside itself lets others have their turn. */
final class HandOverLimitCheck {
    /** The hand-overs of one grant since the process must know that others wait, and those after the moment. */
    private record Run(long revision, long since, int handOvers, int later) {}

    private final EventScheduler timeline;
    private final HandOverLimits bounds;
    private final long unaware;
    private final Map<String, Run> runs = new TreeMap<>();

    /**
     * Makes a checker.
     *
     * @param timeline the time
     * @param bounds how many hand-overs are allowed
     * @param unaware after how long a process must know that others wait
     */
    HandOverLimitCheck(EventScheduler timeline, HandOverLimits bounds, long unaware) {
        this.timeline = timeline;
        this.bounds = bounds;
        this.unaware = unaware;
    }

    void granted(String name, long token, boolean othersWait) {
        long revision = token / 1024;
        Run run = runs.get(name);
        // One write can grant several permits. Only a hand-over adds to the token of that write.
        boolean grantedByStore = token % 1024 == 0;
        if (grantedByStore || !othersWait || run == null || run.revision != revision) {
            runs.put(name, new Run(othersWait ? revision : 0, timeline.now(), 0, 0));
            return;
        }
        long known = timeline.now() - run.since - unaware;
        Run next = new Run(
                revision,
                run.since,
                run.handOvers + (known > 0 ? 1 : 0),
                run.later + (known > bounds.moment() ? 1 : 0));
        if (next.handOvers > bounds.most() || next.later > bounds.queued()) {
            throw new Violation(
                    CheckedProperty.FAIRNESS,
                    "A process exceeded the hand-over limit while other processes were waiting. name=" + name
                            + " token=" + token + " handOvers="
                            + next.handOvers + " later=" + next.later);
        }
        runs.put(name, next);
    }
}
