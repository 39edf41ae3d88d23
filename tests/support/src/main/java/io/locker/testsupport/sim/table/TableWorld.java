package io.locker.testsupport.sim.table;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.BackendResponse;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockTable;
import io.locker.testsupport.sim.merging.SimMerging;
import io.locker.testsupport.sim.multilock.SimMultiLocks;
import io.locker.testsupport.sim.world.Caller;
import io.locker.testsupport.sim.world.CallerHabits;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.HoldChecker;
import io.locker.testsupport.sim.world.LocalClock;
import io.locker.testsupport.sim.world.LockSpec;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimFencedResource;
import io.locker.testsupport.sim.world.SimProcess;
import io.locker.testsupport.sim.world.SimulatedWorld;
import io.locker.testsupport.sim.world.TicketNumberCheck;
import io.locker.testsupport.sim.world.Trace;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A world of processes that share one lock table. After a phase with faults, all callers finish and no state may
 * remain.
 */
public abstract class TableWorld implements SimulatedWorld {
    static final BackendResponse.Failed UNAVAILABLE = new BackendResponse.Failed(ended());
    static final BackendResponse.Failed UNKNOWN =
            new BackendResponse.Failed(new OutcomeUnknownException("Nobody answered.", null));

    private static final long BEGINNING = 1_800_000_000_000_000L;
    private static final long INSPECTION = 100 * EventScheduler.MILLI;

    private final EventScheduler timeline = new EventScheduler();
    private final Trace trace;
    private final SeededRandom dice;
    private final TableScenario scenario;
    private final HoldChecker holds = new HoldChecker();
    private final SimFencedResource resource;
    private final List<TableClientProcess> processes = new ArrayList<>();
    private final List<NetworkLink> links = new ArrayList<>();
    private final TicketNumberCheck tickets = new TicketNumberCheck();
    private final List<Caller> callers = new ArrayList<>();
    private final SimMerging merging;
    private final SimMultiLocks multiLocks;
    private int born;
    private boolean healed;
    private long healedAt;
    private boolean draining;

    TableWorld(long seed, Set<PlantedBug> bugs, boolean keepsText) {
        trace = new Trace(timeline, keepsText);
        dice = new SeededRandom(seed);
        merging = new SimMerging(this, seed, bugs);
        multiLocks = new SimMultiLocks(this, seed, bugs);
        scenario = TableScenario.of(dice.split(), bugs);
        resource = new SimFencedResource(trace, !bugs.contains(PlantedBug.RESOURCE_UNFENCED));
    }

    @Override
    public final void run() {
        try {
            runAllPhases();
        } finally {
            merging.stop();
        }
    }

    private void runAllPhases() {
        trace.detail("scenario", 0, scenario);
        for (int i = 0; i < scenario.size().processes(); i++) {
            start();
        }
        beginFaults();
        inspect();
        timeline.runUntil(scenario.times().chaos());
        heal();
        drain();
        multiLocks.drain(scenario.patience());
        finish();
    }

    private void start() {
        born++;
        SeededRandom own = dice.split();
        TableClientProcess process = newProcess(born, newHost(own), newLink(own));
        processes.add(process);
        for (int i = 0; i < scenario.size().callers(); i++) {
            Caller caller = new Caller(this, process, born * 10 + i, own.split());
            callers.add(caller);
            if (scenario.conduct().habits().nested() > 0) {
                callers.add(caller.nests());
            }
            caller.live();
        }
        if (!merging.start(process)) {
            multiLocks.start(process, () -> crash(process));
        }
    }

    /**
     * Starts a machine whose clock has this world's drift.
     *
     * @param own the machine's own random number generator
     * @return a process on the machine
     */
    public final SimProcess newHost(SeededRandom own) {
        LocalClock clock = new LocalClock(
                timeline, own.between(0, 1L << 40), scenario.conduct().drift().of(own));
        return new SimProcess(timeline, own.split(), clock);
    }

    /**
     * Creates a link with this world's network conditions, which becomes reliable once the faults have ended.
     *
     * @param own the link's own random number generator
     * @return the link of one process
     */
    public final NetworkLink newLink(SeededRandom own) {
        NetworkLink.NetworkConditions weather = scenario.conduct().weather();
        NetworkLink link = new NetworkLink(own.split(), healed ? weather.fair() : weather);
        links.add(link);
        return link;
    }

    void crash(TableClientProcess process) {
        process.host().crash();
        processes.remove(process);
        callers.removeIf(caller -> caller.client().equals(process));
        process.leases().forEach(ClientSession::forgive);
        start();
    }

    /** Makes a process that begins now. */
    abstract TableClientProcess newProcess(int number, SimProcess host, NetworkLink link);

    /** The table that counts. */
    abstract LockTable table();

    abstract void beginFaults();

    abstract void healFaults();

    /** Whatever processes talk to starts again. */
    abstract void restart();

    /** Whatever processes talk to changes its mind, as far as it can. */
    abstract void turnOver(SeededRandom chance);

    private void inspect() {
        timeline.after(INSPECTION, () -> {
            callers.forEach(Caller::inspect);
            if (healed) {
                callers.forEach(caller -> caller.checkProgress(scenario.patience(), healedAt));
            }
            inspect();
        });
    }

    private void heal() {
        trace.note("heal", 0, null);
        healed = true;
        healedAt = timeline.now();
        NetworkLink.NetworkConditions fair = scenario.conduct().weather().fair();
        links.forEach(link -> link.weather(fair));
        healFaults();
    }

    private void drain() {
        draining = true;
        long end = timeline.now() + scenario.patience() * 2;
        while (callers.stream().anyMatch(caller -> caller.state() != Caller.State.IDLE) || merging.isBusy()) {
            if (!timeline.step(end)) {
                throw new Violation(
                        CheckedProperty.LIVENESS,
                        "Somebody still waits. callers=" + callers + " merging=" + merging + " in=" + processes);
            }
        }
    }

    private void finish() {
        processes.forEach(TableClientProcess::close);
        long end = timeline.now() + scenario.patience();
        while (!processes.stream().allMatch(TableClientProcess::isEmpty)
                || !table().locks().isEmpty()
                || !table().sessions().isEmpty()) {
            if (!timeline.step(end)) {
                throw new Violation(
                        CheckedProperty.NOTHING_LEFT,
                        "Something is left. processes=" + processes + " locks="
                                + table().locks().size() + " sessions="
                                + table().sessions());
            }
        }
    }

    @Override
    public final void write(CallerProcess client, HoldChecker.Holding holding) {
        long delay = client.delay();
        if (delay != NetworkLink.NEVER) {
            timeline.after(delay, () -> resource.write(holding.name().value(), holding.token()));
        }
    }

    @Override
    public final void granted(HoldChecker.Holding holding, CallerProcess client) {
        holds.granted(holding);
    }

    @Override
    public final void handedOn(HoldChecker.Holding holding, CallerProcess client) {
        holds.begins(holding);
    }

    @Override
    public final void busy(LockName name, ClaimId claim, long askedAt) {
        // A table answers a try in the order of its log, so there is nothing to compare with.
    }

    @Override
    public final void numbered(LockName name, ClaimId claim, long number) {
        tickets.told(
                name,
                claim,
                number,
                id -> table().lock(name).map(lock -> lock.claims().contains(id)).orElse(false));
    }

    final TicketNumberCheck tickets() {
        return tickets;
    }

    /**
     * Returns the time of day.
     *
     * @return microseconds since 1970
     */
    public final long micros() {
        return BEGINNING + timeline.now() / EventScheduler.MICRO;
    }

    @Override
    public final EventScheduler timeline() {
        return timeline;
    }

    @Override
    public final Trace trace() {
        return trace;
    }

    /**
     * Returns the random number generator of this world.
     *
     * @return the generator
     */
    public final SeededRandom dice() {
        return dice;
    }

    @Override
    public final long lease() {
        return scenario.times().lease();
    }

    TableScenario scenario() {
        return scenario;
    }

    List<TableClientProcess> processes() {
        return processes;
    }

    List<Caller> callersOf(TableClientProcess process) {
        return callers.stream()
                .filter(caller -> caller.client().equals(process))
                .toList();
    }

    @Override
    public final CallerHabits habits() {
        return scenario.conduct().habits();
    }

    @Override
    public final List<LockSpec> locks() {
        return scenario.locks();
    }

    @Override
    public final HoldChecker holds() {
        return holds;
    }

    @Override
    public final boolean has(PlantedBug bug) {
        return scenario.has(bug);
    }

    @Override
    public final boolean hasTime() {
        return true;
    }

    @Override
    public final boolean isHealed() {
        return healed;
    }

    @Override
    public final boolean isDraining() {
        return draining;
    }

    static LockException ended() {
        return new BackendUnavailableException("The simulated session ended.", null);
    }
}
