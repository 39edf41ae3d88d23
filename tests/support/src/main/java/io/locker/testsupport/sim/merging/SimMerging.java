package io.locker.testsupport.sim.merging;

import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The merging workload of one world: the callers of each process, and the resource that they share. */
public final class SimMerging {
    private static final int WORLDS_PERMILLE = 100;

    private final CallerEnvironment world;
    private final SeededRandom dice;
    private final MergedWorkChecker checker = new MergedWorkChecker();
    private final SimMergeResource resource;
    private final List<SimMergingClient> clients = new ArrayList<>();
    private final Set<String> computedResults = new HashSet<>();
    private final int callersPerProcess;
    private int computations;

    /**
     * Prepares merging in a world. Only one world in ten uses merging, because real threads are slow; every world uses
     * it if a merging bug is planted.
     *
     * @param world the world
     * @param seed its seed
     * @param bugs the bugs to plant
     */
    public SimMerging(CallerEnvironment world, long seed, Set<PlantedBug> bugs) {
        this.world = world;
        dice = new SeededRandom(SeededRandom.mix(seed));
        resource = new SimMergeResource(world, checker);
        boolean merges = dice.chance(WORLDS_PERMILLE) || !Collections.disjoint(bugs, PlantedBug.ofMerging());
        callersPerProcess = merges ? 1 + dice.below(3) : 0;
    }

    /**
     * Starts the callers of a new process, if this world has any.
     *
     * @param process the process
     * @return whether it has, in which case they are the process's only listener
     */
    public boolean start(CallerProcess process) {
        if (callersPerProcess > 0) {
            SimMergingClient client = new SimMergingClient(this, world, process, dice.split());
            clients.add(client);
            for (int i = 0; i < callersPerProcess; i++) {
                client.callNext();
            }
        }
        return callersPerProcess > 0;
    }

    /**
     * Returns whether a caller is waiting or a worker is running in a live process.
     *
     * @return true if any caller is waiting or any worker is running
     */
    public boolean isBusy() {
        return clients.stream().anyMatch(SimMergingClient::isBusy);
    }

    /** Stops all threads after the world has ended, whether normally or not. */
    public void stop() {
        clients.forEach(SimMergingClient::stop);
    }

    MergedWorkChecker checker() {
        return checker;
    }

    SimMergeResource resource() {
        return resource;
    }

    /** The results of computations that some caller has got. */
    Set<String> computedResults() {
        return computedResults;
    }

    /** Returns a result that no other computation has. Every second one is long enough for a store to share it. */
    String nextComputation() {
        computations++;
        return "computation " + computations + ".".repeat(computations % 2 * 200);
    }

    @Override
    public String toString() {
        return clients.stream().filter(SimMergingClient::isBusy).toList().toString();
    }
}
