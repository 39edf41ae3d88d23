package io.locker.testsupport.sim.world;

import java.util.ArrayList;
import java.util.List;

/**
 * A process that can freeze and crash. Actions that become due while it is frozen are deferred, and later run in any
 * order. Actions that are pending when it crashes never run.
 */
public final class SimProcess {
    private final EventScheduler timeline;
    private final SeededRandom dice;
    private final LocalClock clock;
    private final List<Runnable> backlog = new ArrayList<>();
    private boolean frozen;
    private boolean clockStands;
    private long frozenAt;
    private boolean gone;

    /**
     * Starts a process.
     *
     * @param timeline the scheduler that provides the true time
     * @param dice its own random number generator
     * @param clock its clock
     */
    public SimProcess(EventScheduler timeline, SeededRandom dice, LocalClock clock) {
        this.timeline = timeline;
        this.dice = dice;
        this.clock = clock;
    }

    /**
     * Returns the clock of this process.
     *
     * @return the clock
     */
    public LocalClock clock() {
        return clock;
    }

    /**
     * Schedules an action of this process after the given delay.
     *
     * @param delay the delay, in nanoseconds
     * @param act the action to run
     */
    public void after(long delay, Runnable act) {
        timeline.after(delay, () -> run(act));
    }

    /**
     * Schedules an action of this process for the given time on its own clock.
     *
     * @param local the time on the clock of this process
     * @param act the action to run
     */
    public void atLocal(long local, Runnable act) {
        timeline.at(clock.trueTimeOf(local), () -> run(act));
    }

    /**
     * Runs an action on this process now, or when the process is thawed.
     *
     * @param act the action to run
     */
    public void run(Runnable act) {
        if (gone) {
            return;
        }
        if (frozen) {
            backlog.add(act);
        } else {
            act.run();
        }
    }

    /**
     * Freezes this process.
     *
     * @param withClock whether its clock also stops, as on a suspended machine
     */
    public void freeze(boolean withClock) {
        frozen = true;
        clockStands = withClock;
        frozenAt = timeline.now();
    }

    /** Resumes this process, and runs the actions that became due while it was frozen. */
    public void thaw() {
        if (!frozen) {
            return;
        }
        frozen = false;
        if (clockStands) {
            clock.standStill(timeline.now() - frozenAt);
        }
        List<Runnable> waiting = new ArrayList<>(backlog);
        backlog.clear();
        while (!waiting.isEmpty()) {
            run(waiting.remove(dice.below(waiting.size())));
        }
    }

    /** Crashes this process, which loses all its state. */
    public void crash() {
        gone = true;
        backlog.clear();
    }

    /**
     * Returns whether this process is frozen.
     *
     * @return true if this process is frozen
     */
    public boolean isFrozen() {
        return frozen;
    }

    /**
     * Returns whether this process has ended.
     *
     * @return true if this process has ended
     */
    public boolean isGone() {
        return gone;
    }
}
