package io.locker.tableclient;

import io.locker.internal.failure.Backoff;
import io.locker.replica.ParticipantSettings;
import io.locker.replica.Replica;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.tableclient.LogParticipant.Phase;
import io.locker.tableclient.LogParticipant.Progress;
import io.locker.tableclient.ReplicaIoRequest.Follow;
import io.locker.tableclient.ReplicaIoRequest.LoadSnapshot;
import io.locker.tableclient.ReplicaIoRequest.SaveSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica in step with the log: joins the log, follows it, and restarts if its entries have changed.
 *
 * <p>Joining starts at the last entry that the newest snapshot covers, to check that snapshot and log agree. The
 * participant opens no session before it has caught up, so no lease runs meanwhile.
 */
final class ReplicaSync {
    private static final Backoff BACKOFF = Backoff.ofMillis(40, 1_280);
    private static final long REFOLLOW_DELAY = 20_000_000L;
    private static final long RESTART_DELAY = 5_000_000_000L;
    private static final int MAX_MISMATCHES = 10;
    /**
     * If the log delivers nothing for this multiple of {@link ParticipantSettings#slot}, the participant appends
     * another {@linkplain #needsBarrier barrier}, in case the log has lost the first.
     */
    private static final int QUIET_SLOTS = 20;

    /** The position of a delivered entry relative to those that have been applied. */
    enum EntryPosition {
        /** The entry has already been applied, or the participant is not following the log. */
        PASSED,
        /** The entry is the next one to apply. */
        NEXT,
        /** The log no longer has the entry that this replica applied last. */
        ANOTHER
    }

    private final ParticipantSettings settings;
    private Phase phase = Phase.NEW;
    private Replica replica;
    private boolean known;
    private boolean damaged;
    private long logMadeAt;
    private int mismatches;
    private boolean overlaps;
    private boolean following;
    private @Nullable ReplicaIoRequest currentTask;
    private final RetryDelay retry;
    private boolean suspended;
    private int failures;
    private long barrier;
    private long target;
    private long quietUntil;
    private @Nullable String stopped;

    ReplicaSync(ParticipantSettings settings, long now) {
        this.settings = settings;
        replica = Replica.ofNew(settings, 0);
        retry = new RetryDelay(now);
    }

    Phase phase() {
        return phase;
    }

    Replica replica() {
        return replica;
    }

    @Nullable
    String stopped() {
        return stopped;
    }

    Progress progress() {
        return new Progress(phase, replica.index(), target);
    }

    /** Starts or resumes following the log, because a request has arrived. */
    void begin() {
        suspended = false;
        phase = phase == Phase.NEW ? Phase.JOINING : phase;
    }

    /** Stops background work until the next request. */
    void suspend() {
        suspended = true;
    }

    boolean isSuspended() {
        return suspended;
    }

    /** Makes a stopped participant join the log like a new client, if a few seconds have passed since it stopped. */
    void restart(long now) {
        if (phase == Phase.STOPPED && currentTask == null && now - retry.endsAt(false) >= 0) {
            stopped = null;
            damaged = true;
            mismatches = 0;
            enter(Phase.JOINING);
        }
    }

    boolean hasTask() {
        return currentTask != null;
    }

    boolean isSaving() {
        return currentTask instanceof SaveSnapshot;
    }

    /** Returns whether the log lacks entries that this replica has applied, for example because it was recreated. */
    boolean hasLostEntries(long madeAt) {
        return damaged || (known && madeAt != logMadeAt);
    }

    void stop(String why, long now) {
        retry.start(RESTART_DELAY, now);
        stopped = why;
        phase = Phase.STOPPED;
    }

    private void enter(Phase next) {
        phase = next;
        following = false;
        barrier = 0;
        target = 0;
    }

    /** Returns whether to append a barrier: an empty entry whose delivery shows that the replica has caught up. */
    boolean needsBarrier(long now) {
        boolean catchesUp = phase == Phase.CATCHING_UP && following && !suspended;
        return catchesUp && (barrier == 0 || (target != 0 && now - quietUntil >= 0));
    }

    /**
     * Records that a barrier was sent. Only the first one's number is kept, because the delivery of that entry or any
     * later one completes the catch-up.
     */
    void barrier(long number) {
        barrier = barrier == 0 ? number : barrier;
    }

    /** Records an append, and returns whether its index shows that the log has lost applied entries. */
    boolean appended(long number, long index, long now) {
        boolean isBarrier = barrier != 0 && number >= barrier;
        if (isBarrier) {
            target = index;
            quietUntil = now + QUIET_SLOTS * settings.slot();
        }
        return isBarrier && phase == Phase.CATCHING_UP && index <= replica.index();
    }

    /** Records a delivery, which postpones the next barrier. */
    void heard(long now) {
        quietUntil = now + QUIET_SLOTS * settings.slot();
    }

    void barrierLost(long number) {
        barrier = number == barrier ? 0 : barrier;
    }

    /** Records that one of this participant's entries was applied, and returns whether it completes the catch-up. */
    boolean passes(long number) {
        if (phase != Phase.CATCHING_UP || barrier == 0 || number < barrier) {
            return false;
        }
        phase = Phase.SERVING;
        return true;
    }

    @Nullable
    ReplicaIoRequest nextTask(@Nullable Snapshot toSave, boolean heartbeatWaits, long now) {
        if (currentTask != null
                || suspended
                || now - retry.endsAt(heartbeatWaits && phase != Phase.SERVING) < 0
                || phase == Phase.NEW
                || phase == Phase.STOPPED) {
            return null;
        }
        if (phase == Phase.JOINING) {
            currentTask = new LoadSnapshot(damaged ? 0 : replica.index(), logMadeAt);
        } else if (!following) {
            overlaps = replica.index() > 0;
            following = true;
            currentTask = new Follow(Math.max(1, replica.index()));
        } else if (phase == Phase.SERVING && toSave != null) {
            currentTask = new SaveSnapshot(toSave);
        }
        return currentTask;
    }

    /** Returns when the next task is due; far in the future if there is none. */
    long due(@Nullable Snapshot toSave, boolean heartbeatWaits, long now) {
        boolean takesPart = phase != Phase.STOPPED && phase != Phase.NEW && !suspended;
        boolean saves = phase == Phase.SERVING && toSave != null;
        boolean due = currentTask == null && takesPart && (phase == Phase.JOINING || !following || saves);
        if (due) {
            return now + Math.max(0, retry.endsAt(heartbeatWaits && phase != Phase.SERVING) - now);
        }
        boolean waits = phase == Phase.CATCHING_UP && following && target != 0 && quietUntil - now > 0;
        return waits ? quietUntil : now + Long.MAX_VALUE / 4;
    }

    /** Records that the current task has succeeded, and returns it. */
    @Nullable
    ReplicaIoRequest done() {
        ReplicaIoRequest done = currentTask;
        currentTask = null;
        failures = 0;
        return done;
    }

    /**
     * Records that the current task has failed. Returns the number of consecutive failures, or 0 if the participant
     * need not join again.
     */
    int failed(long now) {
        boolean saved = isSaving();
        currentTask = null;
        failures++;
        retry.start(BACKOFF.delay(failures), now);
        if (saved || phase == Phase.STOPPED) {
            return 0;
        }
        enter(Phase.JOINING);
        return failures;
    }

    /** Handles the loaded snapshot, and returns whether the replica was replaced. */
    boolean loaded(Optional<Snapshot> newest, long madeAt) {
        done();
        damaged = hasLostEntries(madeAt);
        logMadeAt = madeAt;
        boolean older = newest.isEmpty() || newest.get().index() <= replica.index();
        boolean keeps = known && !damaged && older;
        if (!keeps) {
            replica = newest.isPresent() ? Replica.of(settings, newest.get()) : Replica.ofNew(settings, madeAt);
            known = true;
            damaged = false;
        }
        enter(Phase.CATCHING_UP);
        return !keeps;
    }

    void unfollowed(long now) {
        if (following && (phase == Phase.SERVING || phase == Phase.CATCHING_UP)) {
            enter(Phase.JOINING);
            retry.start(REFOLLOW_DELAY, now);
        }
    }

    /** Restarts from the newest snapshot, and returns false if too many restarts in a row have failed. */
    boolean beginAgain(long now) {
        mismatches++;
        damaged = true;
        enter(Phase.JOINING);
        retry.start(BACKOFF.delay(mismatches), now);
        return mismatches <= MAX_MISMATCHES;
    }

    EntryPosition placeOf(Entry entry) {
        boolean takes = following && (phase == Phase.SERVING || phase == Phase.CATCHING_UP);
        if (!takes || entry.index() < replica.index()) {
            return EntryPosition.PASSED;
        }
        if (entry.index() == replica.index()) {
            overlaps = false;
            return replica.isLast(entry) ? EntryPosition.PASSED : EntryPosition.ANOTHER;
        }
        if (overlaps) {
            return EntryPosition.ANOTHER;
        }
        mismatches = 0;
        return EntryPosition.NEXT;
    }
}
