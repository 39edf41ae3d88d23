package io.locker.testsupport.sim.multilock;

import io.locker.api.LockName;
import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The multi-lock workload of one world: a caller in each process, and the names for which they compete. */
public final class SimMultiLocks {
    private static final int WORLDS_PERMILLE = 100;

    /** The number of names in a world. The large worlds are rare, because they take long. */
    private static final List<Integer> NAMES = List.of(4, 4, 4, 4, 4, 4, 4, 65, 65, 300);

    private final CallerEnvironment world;
    private final SeededRandom dice;
    private final List<LockName> names;
    private final List<SimMultiLockCaller> callers = new ArrayList<>();
    private long lastStepAt;

    /**
     * Prepares multi-locks in a world. One world in ten uses them; every world does if their bug is planted.
     *
     * @param world the world
     * @param seed its seed
     * @param bugs the bugs to plant
     */
    public SimMultiLocks(CallerEnvironment world, long seed, Set<PlantedBug> bugs) {
        this.world = world;
        dice = new SeededRandom(SeededRandom.mix(~seed));
        boolean used = dice.chance(WORLDS_PERMILLE) || bugs.contains(PlantedBug.MULTI_LOCK_KEEPS_GREATER_NAMES);
        names = IntStream.range(100, 100 + (used ? dice.pick(NAMES) : 0))
                .mapToObj(number -> new LockName("item-" + number))
                .toList();
    }

    /**
     * Starts the caller of a new process, if this world has any.
     *
     * @param process the process
     * @param crash an action that crashes the process
     */
    public void start(CallerProcess process, Runnable crash) {
        if (!names.isEmpty()) {
            SimMultiLockCaller caller = new SimMultiLockCaller(this, world, process, dice.split(), crash);
            callers.add(caller);
            process.listen(caller);
            caller.think();
        }
    }

    /**
     * Runs the world until all callers have finished. A multi-lock has many steps, so the bound is for each of them.
     *
     * @param patience the nanoseconds within which some caller must make a step
     */
    public void drain(long patience) {
        stepped();
        while (callers.stream().anyMatch(SimMultiLockCaller::isBusy)) {
            if (!world.timeline().step(lastStepAt + patience)) {
                throw new Violation(
                        CheckedProperty.LIVENESS,
                        "A multi-lock still waits. callers="
                                + callers.stream()
                                        .filter(SimMultiLockCaller::isBusy)
                                        .toList());
            }
        }
    }

    void stepped() {
        lastStepAt = world.timeline().now();
    }

    /** Returns one name, two names, 65 or all of them, in order. */
    List<LockName> someNames(SeededRandom chance) {
        int count = Math.min(names.size(), chance.pick(List.of(1, 2, 65, names.size())));
        List<LockName> chosen = new ArrayList<>(names);
        while (chosen.size() > count) {
            chosen.remove(chance.below(chosen.size()));
        }
        return chosen;
    }

    /** Returns how many multi-locks each caller takes. */
    int rounds() {
        return Math.max(2, 200 / names.size());
    }
}
