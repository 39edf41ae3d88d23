package io.locker.testsupport.sim.store;

import io.locker.testsupport.sim.world.Caller;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.List;

/** Makes things go wrong in a world, one after the other, until it is healed. */
final class StoreWorldFaultInjector {
    private static final long LONGEST_DOWN = 600 * EventScheduler.MILLI;

    private final StoreWorld world;
    private final EventScheduler timeline;
    private final SeededRandom dice;
    private final StoreScenario scenario;
    private long count;

    StoreWorldFaultInjector(StoreWorld world, SeededRandom dice) {
        this.world = world;
        this.dice = dice;
        timeline = world.timeline();
        scenario = world.scenario();
    }

    long count() {
        return count;
    }

    void begin() {
        if (!scenario.conduct().faults().kinds().isEmpty()) {
            next();
        }
    }

    private void next() {
        timeline.after(dice.between(0, scenario.conduct().faults().every()), () -> {
            if (!world.isHealed()) {
                happen(dice.pick(scenario.conduct().faults().kinds()));
                next();
            }
        });
    }

    private void happen(StoreWorldFault fault) {
        count++;
        StoreClientProcess process = dice.pick(world.processes());
        world.trace().note("fault " + fault, process.number(), count);
        switch (fault) {
            case PARTITION -> partition(process);
            case FADE -> fade(holderOr(process));
            case FREEZE -> freeze(process, false);
            case SUSPEND -> freeze(process, true);
            case CRASH -> world.crash(process);
            case GAP -> process.host().run(process::gap);
            case RESTART -> restart(world.store()::loseUnflushed);
            case CRASH_BEFORE_FLUSH -> world.store().afterUnflushed(this::crashSoon);
            case ROLL_BACK -> rollBack();
            case FLUSH -> restartFrom(new SimStore.Disk(java.util.Map.of(), java.util.Map.of(), 0));
            case SET_CLOCK -> world.setClock(dice.between(-2_000, 4_000) * EventScheduler.MICRO);
        }
    }

    private long span() {
        return dice.between(0, scenario.times().lease() * 5 / 2);
    }

    private void partition(StoreClientProcess process) {
        int way = dice.below(3);
        process.cut(way != 0, way != 1);
        timeline.after(span(), () -> process.cut(false, false));
    }

    private StoreClientProcess holderOr(StoreClientProcess process) {
        for (StoreClientProcess other : world.processes()) {
            if (other.callers().stream().anyMatch(caller -> caller.state() == Caller.State.HOLDING)) {
                return other;
            }
        }
        return process;
    }

    private void fade(StoreClientProcess process) {
        process.slow();
        timeline.after(span() / 3, () -> {
            if (!world.isHealed()) {
                process.recover();
                process.cut(true, dice.chance(500));
                timeline.after(scenario.times().lease() + span(), () -> process.cut(false, false));
            }
        });
    }

    private void freeze(StoreClientProcess process, boolean suspended) {
        if (process.host().isFrozen()) {
            return;
        }
        long span = span();
        process.host().freeze(suspended);
        if (suspended) {
            process.leases().forEach(ClientSession::forgive);
        }
        timeline.after(span, process.host()::thaw);
    }

    private void restart(Runnable meanwhile) {
        if (world.store().isDown()) {
            return;
        }
        world.store().down(true);
        timeline.after(dice.between(2 * EventScheduler.MILLI, LONGEST_DOWN), () -> {
            if (!world.isHealed()) {
                meanwhile.run();
            }
            world.store().down(false);
            // Behind a pooler, a client does not notice that the store was away.
            if (scenario.rules().loses() || dice.chance(500)) {
                world.processes().forEach(process -> process.host().run(process::gap));
            }
        });
    }

    private void crashSoon() {
        timeline.after(dice.between(0, 5 * EventScheduler.MILLI), () -> {
            if (!world.isHealed() && dice.chance(500)) {
                world.store().loseUnflushed();
            }
        });
    }

    private void rollBack() {
        SimStore.Disk disk = world.store().disk();
        timeline.after(dice.between(0, 50 * EventScheduler.MILLI), () -> restartFrom(disk));
    }

    private void restartFrom(SimStore.Disk disk) {
        if (!world.isHealed() && world.grantPause().needsSleepingHolder()) {
            freeze(holderOr(world.processes().getFirst()), false);
        }
        restart(() -> lose(disk));
    }

    private void lose(SimStore.Disk disk) {
        world.grantPause().onLoss();
        world.store().restore(disk);
    }

    /** Ends all that goes on. */
    void heal() {
        world.store().down(false);
        for (StoreClientProcess process : List.copyOf(world.processes())) {
            process.cut(false, false);
            process.host().thaw();
        }
    }
}
