package io.locker.testsupport.sim.multilock;

import io.locker.api.LockName;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.protocol.MultiLockProgress;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.ClaimListener;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.HoldChecker.Holding;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Drives the real {@link MultiLockProgress}. A caller that may try only one name at a time nests its locks in order.
 * While the faults last, the process may crash between two steps.
 */
final class SimMultiLockCaller implements ClaimListener {
    private static final List<Integer> MAX_TRIES = List.of(1, 64, 1_000);
    private static final int CRASHES_PERMILLE = 40;

    private final SimMultiLocks workload;
    private final CallerEnvironment world;
    private final CallerProcess process;
    private final SeededRandom dice;
    private final Runnable crash;

    /** The claims that have not ended. */
    private final Map<ClaimId, Part> parts = new LinkedHashMap<>();

    /** The claims whose responses the next step needs. */
    private final Set<ClaimId> awaited = new TreeSet<>();

    private Runnable nextStep = () -> {};
    private List<LockName> names = List.of();
    private MultiLockProgress progress = new MultiLockProgress(0, 1);
    private int rounds;

    /** The claim on one name. */
    private static final class Part {
        final LockName name;
        final ClaimId id;
        final ClientSession session;

        @Nullable
        Holding holding;

        Part(LockName name, ClientSession session) {
            this.name = name;
            this.session = session;
            id = new ClaimId(session.id(), session.nextClaim());
        }
    }

    SimMultiLockCaller(
            SimMultiLocks workload, CallerEnvironment world, CallerProcess process, SeededRandom dice, Runnable crash) {
        this.workload = workload;
        this.world = world;
        this.process = process;
        this.dice = dice;
        this.crash = crash;
    }

    boolean isBusy() {
        return !names.isEmpty() && !process.host().isGone();
    }

    void think() {
        names = List.of();
        process.host().after(dice.between(0, world.habits().pace().thinks()), () -> {
            if (!world.isDraining() && rounds++ < workload.rounds()) {
                names = workload.someNames(dice);
                progress = new MultiLockProgress(names.size(), dice.pick(MAX_TRIES));
                if (dice.chance(500)) {
                    progress.beginWithTries();
                }
                proceed();
            }
        });
    }

    private void proceed() {
        ClientSession session = process.session();
        if (session == null) {
            releaseAll();
        } else if (progress.isComplete()) {
            work();
        } else if (progress.tries() == 0) {
            waitForNext(session);
        } else {
            tryAhead(session);
        }
    }

    private void waitForNext(ClientSession session) {
        Part part = new Part(names.get(progress.held()), session);
        if (dice.chance(world.habits().impatient() / names.size())) {
            process.host().after(dice.between(0, world.habits().pace().waits()), () -> {
                if (part.holding == null && awaited.contains(part.id)) {
                    process.submit(part.name, new LockOperation.Withdraw(part.id, true));
                }
            });
        }
        ask(List.of(part), WaitMode.QUEUE, () -> {
            if (isHeld(part)) {
                progress.onGranted();
                proceed();
            } else {
                releaseAll();
            }
        });
    }

    private void tryAhead(ClientSession session) {
        List<Part> tries = names.subList(progress.held(), progress.held() + progress.tries()).stream()
                .map(name -> new Part(name, session))
                .toList();
        ask(tries, WaitMode.TRY, () -> {
            int granted = (int) tries.stream().takeWhile(this::isHeld).count();
            progress.onTried(granted);
            boolean keeps = world.has(PlantedBug.MULTI_LOCK_KEEPS_GREATER_NAMES);
            release(keeps ? List.of() : tries.subList(granted, tries.size()), this::proceed);
        });
    }

    private void work() {
        for (Part part : parts.values()) {
            if (part.holding != null && part.session.isValid()) {
                world.write(process, part.holding);
            }
        }
        process.host().after(dice.between(0, world.habits().pace().holds()), this::releaseAll);
    }

    private boolean isHeld(Part part) {
        return part.holding != null && parts.containsKey(part.id);
    }

    private void ask(List<Part> claims, WaitMode mode, Runnable then) {
        claims.forEach(part -> parts.put(part.id, part));
        await(claims, then);
        process.inOneStep(() -> {
            for (Part part : claims) {
                Claim claim = new Claim(part.id, Demand.exclusive(), ClaimOrigin.NONE, "", List.of());
                process.submit(part.name, new LockOperation.Acquire(claim, mode));
            }
        });
    }

    private void releaseAll() {
        release(List.copyOf(parts.values()), this::think);
    }

    private void release(List<Part> claims, Runnable then) {
        List<Part> held = claims.stream().filter(this::isHeld).toList();
        held.forEach(part -> end(part.id));
        await(held, then);
        process.inOneStep(() -> held.forEach(part -> process.submit(part.name, new LockOperation.Release(part.id, 0))));
    }

    private void await(List<Part> claims, Runnable then) {
        nextStep = then;
        claims.forEach(part -> awaited.add(part.id));
        if (claims.isEmpty()) {
            step();
        }
    }

    private void step() {
        workload.stepped();
        boolean crashes =
                !world.isHealed() && !parts.isEmpty() && dice.chance(CRASHES_PERMILLE / (1 + parts.size() / 8));
        process.host().after(0, crashes ? crash : nextStep);
    }

    @Override
    public void hear(ClaimUpdate update) {
        if (update instanceof ClaimUpdate.Queued || update instanceof ClaimUpdate.Contended) {
            return;
        }
        Part part = parts.get(update.id());
        if (part != null && update instanceof ClaimUpdate.Granted granted && part.session.isValid()) {
            Holding holding = new Holding(
                    part.name, part.id, Demand.exclusive(), granted.grant().token(), part.session);
            part.holding = holding;
            world.granted(holding, process);
        } else {
            end(update.id());
        }
        if (awaited.remove(update.id()) && awaited.isEmpty()) {
            step();
        }
    }

    @Override
    public void sessionLost(ClientSession lost) {
        for (Part part : new ArrayList<>(parts.values())) {
            if (part.holding != null && part.session.equals(lost)) {
                end(part.id);
            }
        }
    }

    private void end(ClaimId id) {
        Part part = parts.remove(id);
        if (part != null && part.holding != null) {
            world.holds().ended(part.holding);
        }
    }

    @Override
    public String toString() {
        return "process=" + process.number() + " names=" + names.size() + " held=" + progress.held() + " awaited="
                + awaited;
    }
}
