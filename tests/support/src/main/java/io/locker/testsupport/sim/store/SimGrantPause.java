package io.locker.testsupport.sim.store;

import io.locker.spi.Swap;
import io.locker.testsupport.sim.world.ClientSession;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.Set;

/**
 * The pause of grants with which half of the stores that lose data follow each loss. Such a loss excuses no second
 * holder, until the pause is over and the holder's session has been renewed.
 */
final class SimGrantPause {
    private final StoreWorld world;
    private final StoreClock clock;
    private final boolean isSkipped;
    private final SeededRandom dice;
    private final boolean isUsed;
    private long until;
    private long overAt = Long.MIN_VALUE;

    /** Worlds with other planted bugs have no pause, so that each bug is found by its own checks. */
    SimGrantPause(StoreWorld world, StoreClock clock, long seed, Set<PlantedBug> bugs) {
        this.world = world;
        this.clock = clock;
        dice = new SeededRandom(31 * seed + 7);
        isSkipped = bugs.contains(PlantedBug.PAUSE_SKIPPED);
        isUsed = isSkipped || (bugs.isEmpty() && dice.chance(500));
    }

    /** Decides whether a holder sleeps through the next loss. Any other finishes or learns of it within moments. */
    boolean needsSleepingHolder() {
        return isUsed && dice.chance(500);
    }

    /** The store has lost data. */
    void onLoss() {
        if (!isUsed) {
            world.forgiveAll();
            return;
        }
        long lease = world.lease();
        until = isSkipped ? 0 : clock.micros() + lease / 1_000;
        // The store's clock drifts by less than a fiftieth.
        overAt = world.timeline().now() + lease + lease / 50;
        world.timeline().after(lease - lease / 50, this::forgiveSurvivors);
    }

    /** A session can be renewed while all reads that would show the loss of its holds fail. */
    private void forgiveSurvivors() {
        world.processes().stream()
                .flatMap(process -> process.leases().stream())
                .filter(session -> world.store().sessions().isAlive(session.id()))
                .forEach(ClientSession::forgive);
    }

    /** Returns the end of the pause by the store's clock; 0 if there is none now. */
    long until() {
        return until != 0 && clock.micros() < until ? until : 0;
    }

    /** Returns whether there has been a pause at or after a true time. */
    boolean hasLastedUntil(long time) {
        return overAt != Long.MIN_VALUE && time <= overAt;
    }

    /** A grant without a token is a new one. */
    boolean refuses(Swap swap) {
        String document = swap.document();
        return until() != 0
                && document != null
                && document.lines().anyMatch(line -> line.startsWith("hold ") && !line.contains(" token="));
    }
}
