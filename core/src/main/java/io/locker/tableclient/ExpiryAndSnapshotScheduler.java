package io.locker.tableclient;

import io.locker.replica.LogEntry;
import io.locker.replica.LogEntry.Digest;
import io.locker.replica.ParticipantSettings;
import io.locker.replica.Replica;
import io.locker.replica.SessionExpiryTracker;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.SessionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the maintenance that one participant does for all: expiring dead sessions, advancing the table's time, and
 * taking snapshots. Each participant waits longer the more live sessions precede its own in the table, so that usually
 * only one appends an entry.
 */
final class ExpiryAndSnapshotScheduler {
    private static final int MAX_SLOTS = 20;

    private final ParticipantSettings settings;
    private final SessionExpiryTracker watch = new SessionExpiryTracker();
    private final Set<String> own = new TreeSet<>();
    private Replica replica;
    private long seenAt;
    private long notBefore;
    private boolean wantsMark;
    private long markAt;
    private @Nullable Snapshot toSave;
    private @Nullable Digest digestToAppend;

    ExpiryAndSnapshotScheduler(ParticipantSettings settings, Replica replica, long now) {
        this.settings = settings;
        this.replica = replica;
        seenAt = now;
        notBefore = now;
        markAt = now;
    }

    /** Switches to another replica, and gives each session a full lease again. */
    void begin(Replica next, long now) {
        replica = next;
        seenAt = now;
        wantsMark = false;
        toSave = null;
        digestToAppend = null;
        watch.begin(next.table(), now);
    }

    void opened(String session) {
        own.add(session);
    }

    void closed(String session) {
        own.remove(session);
    }

    /** Records that an entry was applied. */
    void seen(LogEntry entry, long now) {
        seenAt = now;
        LockTable table = replica.table();
        entry.commands().forEach(command -> {
            String session = sessionOf(command);
            if (session != null) {
                watch.sign(session, table, now);
            }
        });
        Snapshot made = replica.takeSnapshot();
        if (made != null) {
            toSave = made;
        }
        if (replica.wantsMark() != wantsMark) {
            wantsMark = replica.wantsMark();
            markAt = now + rankDelay(now);
        }
    }

    private static @Nullable String sessionOf(Command command) {
        return switch (command) {
            case Command.OpenSession open -> open.session();
            case Command.Heartbeat beat -> beat.session();
            case Command.ClientCommand requested -> requested.request().session();
            case Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.BreakHolds _ -> null;
        };
    }

    boolean isSilent(SessionView session, long now) {
        return watch.isSilent(session, now);
    }

    /**
     * Returns how long this participant leaves maintenance to others: one time slot for each live session that precedes
     * its own in the table.
     */
    private long rankDelay(long now) {
        int before = 0;
        for (SessionView session : replica.table().sessions()) {
            if (own.contains(session.session())) {
                return before * settings.slot();
            }
            before += watch.isSilent(session, now) || before >= MAX_SLOTS ? 0 : 1;
        }
        return (before + 1) * settings.slot();
    }

    /** Returns whether this participant has a maintenance entry to append. */
    boolean isDue(long now) {
        return digestToAppend != null || now - due(now) >= 0;
    }

    /** Returns when the next maintenance entry is due, if nothing happens until then. */
    long due(long now) {
        long due = Math.min(watch.due(now) - now, Long.MAX_VALUE / 4);
        if (replica.table().nextChange() != 0) {
            due = Math.min(due, Math.max(tickAt(), notBefore) - now);
        }
        if (wantsMark) {
            due = Math.min(due, markAt - now);
        }
        return digestToAppend != null ? now : now + due;
    }

    private long tickAt() {
        LockTable table = replica.table();
        long left = Math.max(0, table.nextChange() - table.time());
        return seenAt + Math.min(left, Long.MAX_VALUE / 4_000) * 1_000 + settings.slot() / 50;
    }

    /** Returns the maintenance commands that are due. */
    List<Command> commands(long now) {
        List<Command> commands = new ArrayList<>();
        if (watch.isDue(now)) {
            commands.addAll(watch.overdue(replica.table(), now, rankDelay(now), MAX_SLOTS * settings.slot()));
        }
        if (replica.table().nextChange() != 0 && now - Math.max(tickAt(), notBefore) >= 0) {
            long rankDelay = rankDelay(now);
            if (now - tickAt() >= rankDelay) {
                commands.add(new Command.Tick());
                notBefore = now + settings.slot();
            } else {
                notBefore = tickAt() + rankDelay;
            }
        }
        return commands;
    }

    /** Returns whether the next entry should be marked as the point at which a snapshot is taken. */
    boolean marks(long now) {
        if (!wantsMark || now - markAt < 0) {
            return false;
        }
        markAt = now + MAX_SLOTS * settings.slot();
        return true;
    }

    /** Removes and returns the digest (the hash of the table at a snapshot) that waits to be appended. */
    Optional<Digest> digest() {
        Digest said = digestToAppend;
        digestToAppend = null;
        return Optional.ofNullable(said);
    }

    /** Queues a snapshot's hash again, because the entry that carried it may not have reached the log. */
    void resendDigest(Digest digest) {
        digestToAppend = digest;
    }

    /** Returns the snapshot to be saved; null if there is none. */
    @Nullable
    Snapshot toSave() {
        return toSave;
    }

    /** Records that a snapshot was saved, and queues its hash, which the other participants compare with their own. */
    void saved(Snapshot saved) {
        if (saved.equals(toSave)) {
            toSave = null;
        }
        digestToAppend = new Digest(saved.index(), replica.digestAt(saved.index()));
    }

    /** Drops a snapshot that the log will never accept. */
    void discardSnapshot() {
        toSave = null;
    }
}
