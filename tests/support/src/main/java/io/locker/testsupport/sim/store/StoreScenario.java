package io.locker.testsupport.sim.store;

import io.locker.protocol.StoreLockSettings;
import io.locker.spi.StoreProfile;
import io.locker.statemachine.StateMachineLimits;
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
 * What a seed makes of a world of clients and a store.
 *
 * @param rules what kind of store it is
 * @param size how many there are of everything
 * @param locks the locks
 * @param times how long things take
 * @param conduct how network, connections, callers and faults behave
 */
record StoreScenario(StoreCharacteristics rules, Size size, List<LockSpec> locks, Times times, Conduct conduct) {
    private static final long MILLI = EventScheduler.MILLI;

    /**
     * How many there are.
     *
     * @param processes processes at one time
     * @param callers callers in each
     */
    record Size(int processes, int callers) {}

    /**
     * How long things take, in nanoseconds.
     *
     * @param chaos how long faults happen
     * @param calm how long callers go on after the faults
     * @param lease the time to live of a session
     * @param lockSettings the figures of the lock clients
     */
    record Times(long chaos, long calm, long lease, StoreLockSettings lockSettings) {}

    /**
     * How things behave.
     *
     * @param weather the network
     * @param fare the connections
     * @param habits the callers
     * @param faults the faults
     * @param drift how clocks run
     */
    record Conduct(
            NetworkConditions weather,
            SimStoreConnection.RequestConditions fare,
            CallerHabits habits,
            Faults faults,
            ClockDrift drift) {}

    /**
     * How often faults happen.
     *
     * @param every the longest time between two of them, in nanoseconds
     * @param kinds the kinds that happen
     */
    record Faults(long every, List<StoreWorldFault> kinds) {}

    static StoreScenario of(SeededRandom dice, Set<PlantedBug> bugs) {
        StoreCharacteristics rules = rules(dice, bugs);
        return dice.chance(50) ? duel(dice, rules) : usual(dice, rules);
    }

    /** A few who hold one lock for longer than a lease, and whose clocks and messages are as bad as is allowed. */
    private static StoreScenario duel(SeededRandom dice, StoreCharacteristics rules) {
        NetworkConditions weather = NetworkConditions.ofFastMessages(dice);
        long timeout = weather.most() * 2 + dice.between(20, 500) * MILLI;
        SimStoreConnection.RequestConditions fare = new SimStoreConnection.RequestConditions(timeout, 0, 0, 0);
        List<StoreWorldFault> faults =
                List.of(StoreWorldFault.FADE, StoreWorldFault.FADE, StoreWorldFault.FADE, StoreWorldFault.FREEZE);
        return new StoreScenario(
                rules,
                new Size(2, 1),
                List.of(LockSpec.mutex()),
                new Times(
                        dice.between(3_000, 6_000) * MILLI,
                        0,
                        dice.between(800, 1_500) * MILLI,
                        lockSettings(dice, weather, rules, dice.between(5, 15) * MILLI)),
                new Conduct(
                        weather,
                        fare,
                        CallerHabits.ofLongHolders(dice),
                        new Faults(dice.between(500, 2_000) * MILLI, faults),
                        new ClockDrift(9_000, true)));
    }

    private static StoreScenario usual(SeededRandom dice, StoreCharacteristics rules) {
        List<LockSpec> locks = new ArrayList<>();
        int count = dice.chance(700) ? 1 : 2;
        while (locks.size() < count) {
            locks.add(LockSpec.of(locks.size(), dice));
        }
        Size size = new Size(2 + dice.below(3), 1 + dice.below(3));
        NetworkConditions weather = NetworkConditions.of(dice);
        Times times = times(dice, weather, rules);
        SimStoreConnection.RequestConditions fare = new SimStoreConnection.RequestConditions(
                weather.most() * 2 + dice.between(20, 300) * MILLI,
                dice.chance(300) ? dice.below(60) : 0,
                dice.chance(400) ? dice.below(dice.chance(200) ? 300 : 80) : 0,
                dice.chance(400) ? dice.below(700) : 0);
        ClockDrift drift = new ClockDrift(dice.chance(500) ? 9_000 : 100, false);
        return new StoreScenario(
                rules,
                size,
                locks,
                times,
                new Conduct(weather, fare, CallerHabits.of(dice), faults(dice, rules), drift));
    }

    private static StoreCharacteristics rules(SeededRandom dice, Set<PlantedBug> bugs) {
        boolean counts = dice.chance(400);
        StoreCharacteristics.Liveness liveness = dice.pick(List.of(StoreCharacteristics.Liveness.values()));
        return new StoreCharacteristics(
                counts ? StoreCharacteristics.Revisions.COUNTER : StoreCharacteristics.Revisions.CLOCK,
                liveness,
                !counts || dice.chance(500),
                !counts && dice.chance(400),
                bugs);
    }

    private static Times times(SeededRandom dice, NetworkConditions weather, StoreCharacteristics rules) {
        long lease = dice.between(300, 1_200) * MILLI;
        StoreLockSettings lockSettings = lockSettings(dice, weather, rules, dice.between(50, 300) * MILLI);
        long calm = dice.chance(250) ? EventScheduler.SECOND : 0;
        return new Times(dice.between(500, 2_500) * MILLI, calm, lease, lockSettings);
    }

    private static StoreLockSettings lockSettings(
            SeededRandom dice, NetworkConditions weather, StoreCharacteristics rules, long waiting) {
        long lookAgain = rules.has(PlantedBug.NO_WAKES_AND_NO_POLL) ? 3_600 * EventScheduler.SECOND : waiting;
        long audit = rules.has(PlantedBug.ORPHAN_KEPT) ? 0 : weather.latest() * 2 + 2 * EventScheduler.SECOND;
        // In a third of the worlds, clients behave as on a versioned store, and in half of those as without a feed.
        boolean isVersioned = waiting / MILLI % 3 == 0;
        long moving = waiting / MILLI % 6 == 0 ? lookAgain / 10 : 0;
        StoreLockSettings.PollIntervals pace =
                new StoreLockSettings.PollIntervals(lookAgain, 3 * EventScheduler.SECOND, audit, 500 * MILLI, moving);
        StateMachineLimits limits = StateMachineLimits.defaults();
        if (dice.chance(50)) {
            limits = limits.with(new StateMachineLimits.LockLimits(1 + dice.below(3), 100, Integer.MAX_VALUE));
        }
        int queued = 1 + dice.below(6);
        StoreLockSettings.HandOverLimits handOvers =
                new StoreLockSettings.HandOverLimits(queued, queued + dice.below(10), dice.between(0, 100) * MILLI);
        StoreProfile profile = isVersioned ? StoreProfile.DEFAULT.withConflictingPosts() : StoreProfile.DEFAULT;
        return new StoreLockSettings(limits, handOvers, 1 + dice.below(8), 3, pace, profile);
    }

    private static Faults faults(SeededRandom dice, StoreCharacteristics rules) {
        List<StoreWorldFault> kinds = new ArrayList<>();
        for (StoreWorldFault kind : StoreWorldFault.values()) {
            boolean possible =
                    (!kind.loses() || rules.loses()) && (!kind.setsClock() || (rules.hasTime() && !rules.loses()));
            if (possible && dice.chance(400)) {
                kinds.add(kind);
            }
        }
        return new Faults(dice.between(50, 1_000) * MILLI, kinds);
    }

    StoreLockSettings lockSettings() {
        return times.lockSettings;
    }

    SimStoreConnection.RequestConditions fare() {
        return conduct.fare;
    }

    /** After how long at most something that needs answers has happened, once the network is fair again. */
    long settling() {
        return times.lease * 2 + conduct.weather.latest() + 4 * conduct.fare.timeout() + 8 * lookAgain();
    }

    private long lookAgain() {
        return Math.min(EventScheduler.SECOND, times.lockSettings.pace().waiting());
    }

    /** For how long at most a process that lives may not know that others wait for what it holds. */
    long unawareness() {
        return times.lease + 2 * lookAgain() + 2 * conduct.fare.timeout();
    }

    /** After how long at most everybody who waits has been granted, once all is well. */
    long patience() {
        long turns = (long) size.processes * size.callers * 2;
        long turn = 4 * conduct.habits.pace().holds() + 10 * conduct.weather.most() + lookAgain();
        return settling() + turns * turn;
    }
}
