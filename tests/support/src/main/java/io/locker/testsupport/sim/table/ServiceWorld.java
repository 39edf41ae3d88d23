package io.locker.testsupport.sim.table;

import io.locker.statemachine.LockTable;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import java.util.Set;
import java.util.function.Function;

/** A world of processes that use one lock service, each through the production lock client. */
public final class ServiceWorld extends TableWorld {
    private final SimLockService service;
    private final TableWorldFaultInjector faults;

    /**
     * Creates a world.
     *
     * @param seed the seed that determines the whole run
     * @param bugs the bugs to plant
     * @param keepsText whether its trace is kept as text
     * @param opener a function that creates the service, which obtains its machines, networks and random numbers from
     *     the world
     */
    public ServiceWorld(
            long seed, Set<PlantedBug> bugs, boolean keepsText, Function<ServiceWorld, SimLockService> opener) {
        super(seed, bugs, keepsText);
        service = opener.apply(this);
        faults = new TableWorldFaultInjector(this, dice().split());
    }

    @Override
    TableClientProcess newProcess(int number, SimProcess host, NetworkLink link) {
        return new ServiceClientProcess(this, number, host, link);
    }

    SimLockService service() {
        return service;
    }

    @Override
    LockTable table() {
        return service.table();
    }

    @Override
    void beginFaults() {
        service.begin();
        faults.begin();
    }

    @Override
    void healFaults() {
        faults.heal();
        service.heal();
    }

    @Override
    public long faults() {
        return faults.count();
    }

    /** Something goes wrong inside the service. */
    @Override
    void restart() {
        service.fail(dice());
    }

    @Override
    void turnOver(SeededRandom chance) {
        service.fail(chance);
    }
}
