package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.ClaimId;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A world of processes that use the store protocol. A phase with faults is followed by one without, after which all
 * callers finish and no state may remain.
 */
public final class StoreWorld implements SimulatedWorld {
    private static final long INSPECTION = 100 * EventScheduler.MILLI;

    private final EventScheduler timeline = new EventScheduler();
    private final Trace trace;
    private final SeededRandom dice;
    private final StoreScenario scenario;
    private final StoreWriteChecker ledger;
    private final GrantDelayCheck promptness;
    private final HandOverLimitCheck fairness;
    private final SimWakeUps wakeUps;
    private final SimStore store;
    private final SimGrantPause grantPause;
    private final StoreClock storeClock;
    private final HoldChecker holds = new HoldChecker();
    private final TicketNumberCheck tickets = new TicketNumberCheck();
    private final SimFencedResource resource;
    private final StoreWorldFaultInjector faults;
    private final List<StoreClientProcess> processes = new ArrayList<>();
    private final List<Caller> callers = new ArrayList<>();
    private final SimMerging merging;
    private final SimMultiLocks multiLocks;
    /** Whether the limits are so low that the store refuses claims. */
    private final boolean refuses;

    private int born;
    private boolean healed;
    private long healedAt;
    private boolean draining;

    /**
     * Creates a world.
     *
     * @param seed the seed that determines the whole run
     * @param bugs the bugs to plant
     * @param keepsText whether its trace is kept as text
     */
    public StoreWorld(long seed, Set<PlantedBug> bugs, boolean keepsText) {
        trace = new Trace(timeline, keepsText);
        dice = new SeededRandom(seed);
        merging = new SimMerging(this, seed, bugs);
        multiLocks = new SimMultiLocks(this, seed, bugs);
        scenario = StoreScenario.of(dice.split(), bugs);
        StoreCharacteristics rules = scenario.rules();
        refuses = scenario.lockSettings().limits().lock().waiting() < 100;
        storeClock = new StoreClock(timeline, scenario.conduct().drift().of(dice));
        wakeUps = new SimWakeUps(this, seed, bugs);
        long longestTrip = scenario.conduct().weather().most();
        promptness = new GrantDelayCheck(timeline, 8 * longestTrip + wakeUps.longestDelay());
        fairness = new HandOverLimitCheck(timeline, scenario.lockSettings().handOvers(), scenario.unawareness());
        ledger = new StoreWriteChecker(new WorldCheckContext(), refuses);
        store = new SimStore(new StoreBugs(rules, timeline, dice.split()), storeClock, trace, ledger, wakeUps);
        grantPause = new SimGrantPause(this, storeClock, seed, bugs);
        store.obey(grantPause);
        resource = new SimFencedResource(trace, !rules.has(PlantedBug.RESOURCE_UNFENCED));
        faults = new StoreWorldFaultInjector(this, dice.split());
    }

    void wake(String session, LockName name) {
        wakeUps.wake(session, name);
    }

    private final class WorldCheckContext implements StoreWriteChecker.CheckContext {
        @Override
        public boolean isAlive(String session) {
            return store.sessions().mustBeKept(session);
        }

        @Override
        public long now() {
            return timeline.now();
        }

        @Override
        public void changed(ObservedLockState book) {
            promptness.changed(book, scenario.rules().hasTime() ? storeClock.micros() : 0);
        }

        @Override
        public boolean hasPaused() {
            return grantPause.hasLastedUntil(0);
        }

        @Override
        public void broken(long token) {
            holds.broken(token);
        }
    }

    @Override
    public void run() {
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
        faults.begin();
        inspect();
        timeline.runUntil(scenario.times().chaos());
        heal();
        if (scenario.times().calm() > 0) {
            timeline.runUntil(
                    timeline.now() + scenario.settling() + scenario.times().calm());
        }
        drain();
        multiLocks.drain(patience());
        finish();
    }

    private StoreClientProcess start() {
        born++;
        SeededRandom own = dice.split();
        LocalClock clock = new LocalClock(
                timeline, own.between(0, 1L << 40), scenario.conduct().drift().of(dice));
        SimProcess host = new SimProcess(timeline, own.split(), clock);
        NetworkLink link = new NetworkLink(
                own.split(),
                healed
                        ? scenario.conduct().weather().fair()
                        : scenario.conduct().weather());
        StoreClientProcess process = new StoreClientProcess(this, born, host, link);
        processes.add(process);
        for (int i = 0; i < scenario.size().callers(); i++) {
            Caller caller = new Caller(this, process, born * 10 + i, own.split());
            callers.add(caller);
            caller.live();
        }
        if (!refuses && !merging.start(process)) {
            multiLocks.start(process, () -> crash(process));
        }
        return process;
    }

    void crash(StoreClientProcess process) {
        process.host().crash();
        processes.remove(process);
        callers.removeIf(caller -> caller.client() == process);
        process.leases().forEach(ClientSession::forgive);
        start();
    }

    private void inspect() {
        timeline.after(INSPECTION, () -> {
            callers.forEach(Caller::inspect);
            promptness.inspect();
            if (healed) {
                callers.forEach(caller -> caller.checkProgress(patience(), healedAt));
            }
            inspect();
        });
    }

    private long patience() {
        return scenario.patience() + storeClock.setBack();
    }

    private void heal() {
        trace.note("heal", 0, null);
        healed = true;
        healedAt = timeline.now();
        promptness.begin(healedAt + scenario.settling());
        faults.heal();
        processes.forEach(StoreClientProcess::heal);
        // Only the first waiter wakes a holder. If a rollback brings back both, the holder's clean-up frees the lock.
        timeline.after(patience() / 2, () -> processes.forEach(process -> process.endForgottenClaims(storedNames())));
    }

    private void drain() {
        trace.note("drain", 0, null);
        draining = true;
        long end = timeline.now() + patience();
        while (callers.stream().anyMatch(caller -> caller.state() != Caller.State.IDLE) || merging.isBusy()) {
            if (!timeline.step(end)) {
                throw new Violation(
                        CheckedProperty.LIVENESS, "Somebody still waits. callers=" + callers + " merging=" + merging);
            }
        }
    }

    private void finish() {
        long grace = storeClock.setBack()
                + scenario.settling()
                + scenario.lockSettings().pace().audit()
                + 2 * scenario.lockSettings().pace().keep()
                + 10 * EventScheduler.SECOND;
        long end = timeline.now() + grace;
        sweep();
        while (!store.records().isEmpty()) {
            if (!timeline.step(end)) {
                throw new Violation(
                        CheckedProperty.NOTHING_LEFT,
                        "The store still has records at the end of the run. records=" + store.records());
            }
        }
        processes.forEach(StoreClientProcess::close);
        while (!processes.stream().allMatch(StoreClientProcess::isEmpty)) {
            if (!timeline.step(end)) {
                throw new Violation(
                        CheckedProperty.NOTHING_LEFT,
                        "A process still has state at the end of the run. processes=" + processes);
            }
        }
    }

    /** Lets somebody clean up from time to time what the dead left behind, as every client does. */
    private void sweep() {
        if (!store.records().isEmpty()) {
            dice.pick(processes).sweep(storedNames());
            timeline.after(scenario.times().lease() / 2, this::sweep);
        }
    }

    private List<LockName> storedNames() {
        return store.records().keySet().stream().map(LockName::new).toList();
    }

    @Override
    public void write(CallerProcess client, HoldChecker.Holding holding) {
        long delay = client.delay();
        if (delay != NetworkLink.NEVER) {
            timeline.after(delay, () -> resource.write(holding.name().value(), holding.token()));
        }
    }

    /** Something happened that no lease which there is now can survive. */
    void forgiveAll() {
        processes.forEach(process -> process.leases().forEach(ClientSession::forgive));
    }

    void setClock(long micros) {
        forgiveAll();
        storeClock.jump(micros);
    }

    @Override
    public void granted(HoldChecker.Holding holding, CallerProcess client) {
        ObservedLockState book = ledger.book(holding.name());
        promptness.told(holding.name(), holding.claim(), book.grantedAt(holding.claim()));
        fairness.granted(holding.name().value(), holding.token(), book.othersWait(client.number()));
        holds.granted(holding);
    }

    @Override
    public void handedOn(HoldChecker.Holding holding, CallerProcess client) {
        ObservedLockState book = ledger.book(holding.name());
        fairness.granted(holding.name().value(), holding.token(), book.othersWait(client.number()));
        holds.begins(holding);
    }

    @Override
    public void busy(LockName name, ClaimId claim, long askedAt) {
        if (ledger.book(name).idleSince() <= askedAt
                && !grantPause.hasLastedUntil(askedAt)
                && processes.stream().noneMatch(process -> process.hadOtherWaiter(name, claim, askedAt))) {
            throw new Violation(
                    CheckedProperty.HONESTY, "A lock with no holders or waiters was reported as busy. claim=" + claim);
        }
    }

    @Override
    public void numbered(LockName name, ClaimId claim, long number) {
        if (!scenario.rules().loses()) {
            // A late copy of a request can bring back a claim that has ended, which is nobody's ticket.
            tickets.told(
                    name,
                    claim,
                    number,
                    id -> ledger.book(name).isThere(id) && callers.stream().anyMatch(caller -> caller.has(id)));
        }
    }

    NewSession newSession(String id) {
        return new NewSession(id, Duration.ofNanos(scenario.times().lease()), "sim");
    }

    @Override
    public CallerHabits habits() {
        return scenario.conduct().habits();
    }

    /** True in about one world of ten. */
    @Override
    public boolean limitsHolds() {
        return habits().pace().holds() / EventScheduler.MILLI % 8 == 3;
    }

    @Override
    public List<LockSpec> locks() {
        return scenario.locks();
    }

    @Override
    public boolean has(PlantedBug bug) {
        return scenario.rules().has(bug);
    }

    @Override
    public boolean hasTime() {
        return scenario.rules().hasTime();
    }

    @Override
    public EventScheduler timeline() {
        return timeline;
    }

    @Override
    public Trace trace() {
        return trace;
    }

    @Override
    public long lease() {
        return scenario.times().lease();
    }

    SeededRandom dice() {
        return dice;
    }

    StoreScenario scenario() {
        return scenario;
    }

    StoreCharacteristics rules() {
        return scenario.rules();
    }

    SimGrantPause grantPause() {
        return grantPause;
    }

    SimStore store() {
        return store;
    }

    @Override
    public HoldChecker holds() {
        return holds;
    }

    List<StoreClientProcess> processes() {
        return processes;
    }

    List<Caller> callersOf(StoreClientProcess process) {
        return callers.stream().filter(caller -> caller.client() == process).toList();
    }

    @Override
    public boolean isHealed() {
        return healed;
    }

    @Override
    public boolean isDraining() {
        return draining;
    }

    @Override
    public long faults() {
        return faults.count();
    }
}
