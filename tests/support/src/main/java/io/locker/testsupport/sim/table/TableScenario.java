package io.locker.testsupport.sim.table;

import io.locker.testsupport.sim.world.CallerHabits;
import io.locker.testsupport.sim.world.ClockDrift;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.LockSpec;
import io.locker.testsupport.sim.world.NetworkLink.NetworkConditions;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a seed makes of a world of processes that follow one log.
 *
 * @param size how many there are of everything
 * @param locks the locks
 * @param times how long things take
 * @param conduct how network, callers and faults behave
 * @param bugs what is wrong on purpose
 */
record TableScenario(Size size, List<LockSpec> locks, Times times, Conduct conduct, Set<PlantedBug> bugs) {
    private static final long MILLI = EventScheduler.MILLI;

    /**
     * How many there are.
     *
     * @param processes processes at one time
     * @param callers callers in each
     * @param snapshotEvery entries between two snapshots
     */
    record Size(int processes, int callers, int snapshotEvery) {}

    /**
     * How long things take, in nanoseconds.
     *
     * @param chaos how long faults happen
     * @param lease the time to live of a session
     * @param timeout after how long an append is given up
     */
    record Times(long chaos, long lease, long timeout) {}

    /**
     * How things behave.
     *
     * @param weather the network
     * @param habits the callers
     * @param faults the kinds of faults that happen
     * @param faultEvery the longest time between two faults, in nanoseconds
     * @param drift how clocks run
     */
    record Conduct(
            NetworkConditions weather,
            CallerHabits habits,
            List<TableWorldFault> faults,
            long faultEvery,
            ClockDrift drift) {}

    static TableScenario of(SeededRandom dice, Set<PlantedBug> bugs) {
        return dice.chance(100) ? duel(dice, bugs) : usual(dice, bugs);
    }

    /** Two who hold one lock for longer than a lease, while what they talk to comes and goes. */
    private static TableScenario duel(SeededRandom dice, Set<PlantedBug> bugs) {
        NetworkConditions weather = NetworkConditions.of(dice);
        Times times = new Times(
                dice.between(2_000, 5_000) * MILLI,
                dice.between(300, 600) * MILLI,
                weather.most() * 4 + dice.between(20, 100) * MILLI);
        Conduct conduct = new Conduct(
                weather,
                CallerHabits.ofLongHolders(dice),
                List.of(TableWorldFault.RESTART, TableWorldFault.PARTITION),
                dice.between(300, 1_500) * MILLI,
                new ClockDrift(9_000, true));
        return new TableScenario(new Size(2, 1, 4 + dice.below(12)), List.of(LockSpec.mutex()), times, conduct, bugs);
    }

    private static TableScenario usual(SeededRandom dice, Set<PlantedBug> bugs) {
        List<LockSpec> locks = new ArrayList<>();
        int count = 1 + dice.below(3);
        while (locks.size() < count) {
            locks.add(LockSpec.of(locks.size(), dice));
        }
        Size size = new Size(1 + dice.below(3), 1 + dice.below(3), 4 + dice.below(dice.chance(500) ? 12 : 60));
        NetworkConditions weather = NetworkConditions.of(dice);
        Times times = new Times(
                dice.between(500, 2_500) * MILLI,
                dice.between(300, 1_200) * MILLI,
                weather.most() * 4 + dice.between(20, 200) * MILLI);
        CallerHabits habits =
                count > 1 && dice.chance(500) ? CallerHabits.of(dice).withSeveral(dice) : CallerHabits.of(dice);
        ClockDrift drift = new ClockDrift(dice.chance(500) ? 9_000 : 100, dice.chance(100));
        return new TableScenario(
                size,
                locks,
                times,
                new Conduct(weather, habits, faults(dice), dice.between(50, 1_000) * MILLI, drift),
                bugs);
    }

    private static List<TableWorldFault> faults(SeededRandom dice) {
        List<TableWorldFault> kinds = new ArrayList<>();
        for (TableWorldFault kind : TableWorldFault.values()) {
            if (dice.chance(400)) {
                kinds.add(kind);
            }
        }
        return kinds;
    }

    boolean has(PlantedBug bug) {
        return bugs.contains(bug);
    }

    /** After how long at most everybody who waits has been granted, once all is well. */
    long patience() {
        long turns = (long) size.processes * size.callers * 4;
        long turn = 4 * conduct.habits.pace().holds() + 20 * conduct.weather.most();
        return times.lease * 3
                + conduct.weather.latest()
                + 8 * times.timeout
                + turns * turn
                + 4 * EventScheduler.SECOND;
    }
}
