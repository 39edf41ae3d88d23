package io.locker.testkit.sim.store;

import io.locker.api.LockName;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.testkit.sim.world.CheckedProperty;
import io.locker.testkit.sim.world.ClientSession;
import io.locker.testkit.sim.world.EventScheduler;
import io.locker.testkit.sim.world.PlantedBug;
import io.locker.testkit.sim.world.SeededRandom;
import io.locker.testkit.sim.world.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a process that submits work with its claims. If it has the turn, it does the work of all that wait. What
 * has no certain outcome it submits again, with the same id.
 */
final class SimMergingCaller {
    /** The lock at which all submit. */
    static final LockName NAME = new LockName("merged");

    private static final long PAUSE = 30 * EventScheduler.MILLI;

    private final StoreWorld world;
    private final StoreClientProcess client;
    private final SeededRandom dice;
    private final String name;
    private int operations;
    private int attempts;
    private boolean works;
    private boolean withdraws;
    private @Nullable ClaimId claim;
    private @Nullable ClientSession lease;
    private long token;
    private long turn;

    SimMergingCaller(StoreWorld world, StoreClientProcess client, SeededRandom dice) {
        this.world = world;
        this.client = client;
        this.dice = dice;
        name = "p" + client.number() + "." + dice.below(1_000_000);
    }

    StoreClientProcess client() {
        return client;
    }

    /** Whether it waits for an answer. */
    boolean isBusy() {
        return works;
    }

    /** Plans something that is passed over if its claim changes before. */
    private void later(long most, Runnable act) {
        long planned = turn;
        client.host().after(dice.between(0, most), () -> {
            if (turn == planned) {
                act.run();
            }
        });
    }

    /** Begins to think about what to submit next. */
    void live() {
        works = false;
        forgetClaim();
        later(4 * PAUSE, () -> {
            if (!world.isDraining()) {
                operations++;
                attempts = 0;
                works = true;
                submit();
            }
        });
    }

    private void forgetClaim() {
        claim = null;
        lease = null;
        token = 0;
        withdraws = false;
        turn++;
    }

    private String id() {
        String operation = name + "." + operations;
        return world.has(PlantedBug.WORK_RENUMBERED) ? operation + "/" + attempts : operation;
    }

    private void submit() {
        ClientSession session = client.session();
        if (session == null) {
            later(PAUSE, this::submit);
            return;
        }
        attempts++;
        ClaimId own = new ClaimId(session.id(), session.nextClaim());
        claim = own;
        lease = session;
        turn++;
        if (dice.chance(150)) {
            later(4 * PAUSE, this::withdraw);
        }
        Claim asked = new Claim(own, Demand.exclusive(), ClaimOrigin.NONE, id(), List.of());
        client.submit(new LockOperation.Acquire(asked, LockOperation.WaitMode.QUEUE), this);
    }

    private void withdraw() {
        if (token == 0) {
            withdraws = true;
            client.submit(new LockOperation.Withdraw(own()), this);
        }
    }

    private ClaimId own() {
        return Objects.requireNonNull(claim);
    }

    private void again() {
        String id = id();
        forgetClaim();
        if (world.has(PlantedBug.WORK_TAKEN_FOR_DONE)) {
            world.merged().answered(id);
            live();
        } else {
            later(PAUSE, this::submit);
        }
    }

    private void done() {
        world.merged().answered(id());
        live();
    }

    /** Hears what became of its claim; returns whether that was the last. */
    boolean hear(ClaimUpdate update) {
        boolean goesOn = update instanceof ClaimUpdate.Queued
                || update instanceof ClaimUpdate.Contended
                || update instanceof ClaimUpdate.Granted
                || update instanceof ClaimUpdate.Done;
        if (!update.id().equals(claim)) {
            return !goesOn;
        }
        if (update instanceof ClaimUpdate.Granted granted) {
            granted(granted.grant().token());
        } else if (update instanceof ClaimUpdate.Done) {
            later(PAUSE / 10, this::work);
        }
        if (goesOn) {
            return false;
        }
        if (update instanceof ClaimUpdate.Settled settled) {
            world.merged().told(id(), settled.result());
            live();
        } else if (token != 0 && update instanceof ClaimUpdate.Failed) {
            later(PAUSE, this::work);
            return false;
        } else {
            again();
        }
        return true;
    }

    private void granted(long granted) {
        if (token != 0) {
            throw new Violation(CheckedProperty.GRANTED_ONCE, "Work was granted its turn twice. claim=" + claim);
        }
        if (!withdraws) {
            token = granted;
            later(PAUSE, this::work);
        }
    }

    /** Does all that waits; if there is nothing left, its own is done too, and others get their turn. */
    private void work() {
        Optional<String> result = world.merged().apply(id(), token);
        Map<ClaimId, String> results = new TreeMap<>();
        for (Claim waiting : client.waitingWork()) {
            Optional<String> theirs = world.merged().apply(waiting.payload(), token);
            theirs.ifPresent(told -> results.put(waiting.id(), told));
        }
        boolean isValid = Objects.requireNonNull(lease).isValid() && result.isPresent();
        if (isValid && results.isEmpty()) {
            client.submit(new LockOperation.Release(own(), 0), this);
            done();
        } else if (isValid) {
            Map<ClaimId, String> told = world.has(PlantedBug.RESULTS_MIXED_UP) ? mixedUp(results) : results;
            later(PAUSE, () -> client.submit(new LockOperation.Settle(own(), told), this));
        } else {
            client.submit(new LockOperation.Release(own(), 0), this);
            again();
        }
    }

    private static Map<ClaimId, String> mixedUp(Map<ClaimId, String> results) {
        List<String> texts = new ArrayList<>(results.values());
        Collections.rotate(texts, 1);
        Map<ClaimId, String> mixed = new TreeMap<>();
        results.keySet().forEach(id -> mixed.put(id, texts.get(mixed.size())));
        return mixed;
    }

    /** Its session is lost, and with it what it had. */
    void sessionLost(ClientSession lost) {
        if (lost == lease) {
            again();
        }
    }

    @Override
    public String toString() {
        return "submitter=" + name + " operation=" + operations + " claim=" + claim + " token=" + token;
    }
}
