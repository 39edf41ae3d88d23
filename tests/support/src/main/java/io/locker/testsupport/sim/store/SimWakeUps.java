package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.protocol.CarriedRecord;
import io.locker.spi.LockRecord;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the wake-ups of a world. In most worlds they carry the record of their swap, with the inbox, without it, or
 * ahead of it. Some arrive again much later, also after a failover. Every third process is of a version that neither
 * sends nor receives records.
 */
final class SimWakeUps implements SimStore.Waker {
    private static final long INBOX_DELAY = 2 * EventScheduler.MILLI;

    private final StoreWorld world;
    private final SeededRandom dice;
    private final boolean carries;
    private final boolean hasInbox;
    private final boolean inboxFollows;

    /** Worlds with other planted bugs carry no records, so that each bug is found by its own checks. */
    SimWakeUps(StoreWorld world, long seed, Set<PlantedBug> bugs) {
        this.world = world;
        dice = new SeededRandom(~seed);
        carries = bugs.contains(PlantedBug.WAKE_UP_BEFORE_COMMIT)
                || bugs.contains(PlantedBug.LATE_WAKE_UP_BELIEVED)
                || (bugs.isEmpty() && dice.chance(750));
        hasInbox = dice.chance(650);
        inboxFollows = hasInbox && bugs.isEmpty() && new SeededRandom(seed).chance(400);
    }

    /** Returns by how many nanoseconds an inbox may follow its record. A client with a posted claim needs both. */
    long longestDelay() {
        return carries && inboxFollows ? INBOX_DELAY : 0;
    }

    @Override
    public void wake(String session, LockName name) {
        deliver(session, name, null);
    }

    @Override
    public void wake(String session, LockName name, LockRecord written, int writer) {
        if (!carries || written.isPaused() || isOld(writer) || isOld(SessionIdFormat.processOf(session))) {
            wake(session, name);
            return;
        }
        LockRecord withoutInbox =
                new LockRecord(written.revision(), written.writtenAt(), written.document(), List.of(), written.now());
        CarriedRecord carried = new CarriedRecord(hasInbox ? written : withoutInbox, hasInbox);
        if (inboxFollows) {
            deliver(session, name, new CarriedRecord(withoutInbox, CarriedRecord.Inbox.FOLLOWS));
            world.timeline().after(dice.between(0, INBOX_DELAY), () -> deliver(session, name, carried));
        } else {
            deliver(session, name, carried);
        }
        if (!world.isHealed() && dice.chance(300)) {
            long latest = dice.chance(500) ? 20 * EventScheduler.MILLI : world.lease();
            world.timeline().after(dice.between(0, latest), () -> deliver(session, name, carried));
        }
    }

    private static boolean isOld(int process) {
        return process % 3 == 0;
    }

    private void deliver(String session, LockName name, @Nullable CarriedRecord carried) {
        int number = SessionIdFormat.processOf(session);
        for (StoreClientProcess process : world.processes()) {
            if (process.number() == number) {
                process.link().wake(() -> process.wake(session, name, carried));
            }
        }
    }
}
