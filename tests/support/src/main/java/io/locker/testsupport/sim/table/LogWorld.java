package io.locker.testsupport.sim.table;

import io.locker.statemachine.LockTable;
import io.locker.tableclient.LogParticipant;
import io.locker.tableclient.LogParticipant.Phase;
import io.locker.tableclient.LogParticipant.Progress;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import io.locker.testsupport.sim.world.Violation;
import java.util.Set;

/** A world of processes that follow one log, each with the participant that runs in production. */
public final class LogWorld extends TableWorld {
    private final SimSharedLog journal;
    private final TableWorldFaultInjector faults;

    /**
     * Creates a world.
     *
     * @param seed the seed that determines the whole run
     * @param bugs the bugs to plant
     * @param keepsText whether its trace is kept as text
     */
    public LogWorld(long seed, Set<PlantedBug> bugs, boolean keepsText) {
        super(seed, bugs, keepsText);
        boolean lifts = !bugs.contains(PlantedBug.LIFT_FORGOTTEN);
        journal = new SimSharedLog(new LogEntryChecker(holds()::broken), trace(), this::micros, lifts);
        faults = new TableWorldFaultInjector(this, dice().split());
    }

    @Override
    TableClientProcess newProcess(int number, SimProcess participant, NetworkLink link) {
        return new LogClientProcess(this, number, participant, link);
    }

    @Override
    LockTable table() {
        return journal.table();
    }

    @Override
    void beginFaults() {
        faults.begin();
    }

    @Override
    void healFaults() {
        faults.heal();
    }

    @Override
    public long faults() {
        return faults.count();
    }

    /** All deliveries end. */
    @Override
    void restart() {
        processes().forEach(process -> ((LogClientProcess) process).disconnect());
    }

    /** The log loses its latest entries. */
    @Override
    void turnOver(SeededRandom chance) {
        processes().forEach(process -> process.leases().forEach(ClientSession::forgive));
        journal.lose(chance.below(12));
        tickets().close();
        restart();
    }

    SimSharedLog journal() {
        return journal;
    }

    /** The log takes an entry, and sends it to all who follow. */
    long append(String text) {
        String taken = has(PlantedBug.EXPIRY_UNCHECKED) ? LogClientBugs.taken(text, journal.table()) : text;
        long index = journal.append(taken);
        processes().forEach(process -> ((LogClientProcess) process).grown());
        return index;
    }

    /** Compares the table of a process with what the log amounts to. */
    void compare(LogParticipant participant) {
        Progress progress = participant.progress();
        long index = progress.applied();
        boolean follows = progress.phase() == Phase.SERVING || progress.phase() == Phase.CATCHING_UP;
        if (follows && index > 0 && index % SimSharedLog.COMPARED == 0 && index <= journal.end()) {
            if (participant.table().digest() != journal.digest(index)) {
                throw new Violation(CheckedProperty.REPLICAS, "Two replicas differ. index=" + index);
            }
        }
    }
}
