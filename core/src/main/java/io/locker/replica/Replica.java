package io.locker.replica;

import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.LineCodec;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.statemachine.Reply;
import io.locker.statemachine.TableSnapshot;
import io.locker.statemachine.UnreadableDataException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One participant's copy of the lock table, which applies log entries in order, and creates and verifies snapshots.
 *
 * <p>Its decisions depend only on the entries, so all participants agree on which marks are ignored, where tokens are
 * raised, and what the digest is. A replica throws {@link DivergedException} if its digest differs from one that
 * another participant has reported.
 *
 * <p>A higher epoch means that the log may have lost its tail, so all tables then raise their tokens to that entry's
 * timestamp.
 */
public final class Replica {
    private static final String MAGIC = "locker-snapshot";
    private static final long VERSION = 1;
    private static final long BASIS = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;
    private static final int MARKS_KEPT = 8;

    /** A long entry counts as several, so that what lies between two snapshots is bounded in characters too. */
    private static final int CHARACTERS_AS_ONE = 4_096;

    private final ParticipantSettings settings;
    private final LockTable table;
    private final TreeMap<Long, Long> digests = new TreeMap<>();
    private long index;
    private long epoch;
    private long lastText;
    private long sinceMark;
    private @Nullable Snapshot made;

    /**
     * An applied entry, with the reply to each command and the resulting events in order. These include the events that
     * were due by the time of the entry.
     */
    public record AppliedEntry(LogEntry entry, List<Reply> replies, List<Event> events) {}

    private Replica(ParticipantSettings settings, LockTable table) {
        this.settings = settings;
        this.table = table;
    }

    /** Creates an empty replica that starts at the first entry of a log, created at {@code madeAt} microseconds. */
    public static Replica ofNew(ParticipantSettings settings, long madeAt) {
        return new Replica(settings, new LockTable(madeAt, settings.limits()));
    }

    /**
     * Restores a replica that continues after the snapshot's index.
     *
     * @throws UnreadableDataException if the snapshot is corrupt, or was written by a later version of Locker
     * @throws DivergedException if the restored table does not match the snapshot's digest
     */
    public static Replica of(ParticipantSettings settings, Snapshot snapshot) {
        List<String> lines = List.of(snapshot.text().split("\n", -1));
        try {
            LineCodec.Reader head = new LineCodec.Reader(lines.getFirst());
            checkVersion(head);
            long epoch = head.number();
            long lastText = Long.parseUnsignedLong(head.word(), 16);
            long digest = Long.parseUnsignedLong(head.word(), 16);
            head.end();
            LockTable table = TableSnapshot.read(lines.subList(1, lines.size()).iterator(), settings.limits());
            Replica replica = new Replica(settings, table);
            replica.index = snapshot.index();
            replica.epoch = epoch;
            replica.lastText = lastText;
            replica.checkDigest(digest, replica.digest());
            replica.digests.put(snapshot.index(), digest);
            return replica;
        } catch (IllegalArgumentException e) {
            throw new UnreadableDataException("The snapshot cannot be read. why=\"" + e.getMessage() + "\"", e);
        }
    }

    /** Returns whether a snapshot was taken at the entry that the log has at its index, and not at a lost one. */
    public static boolean wasTakenAt(Snapshot snapshot, Entry entry) {
        String head = MAGIC + ' ' + VERSION + ' ' + entry.epoch() + ' ' + Long.toHexString(hash(entry.text())) + ' ';
        return snapshot.index() == entry.index() && snapshot.text().startsWith(head);
    }

    private static void checkVersion(LineCodec.Reader head) {
        if (!head.word().equals(MAGIC)) {
            throw new IllegalArgumentException("The snapshot was not written by Locker.");
        }
        long version = head.number();
        if (version != VERSION) {
            throw new IllegalArgumentException(
                    "The snapshot was written by another version of Locker. version=" + version + " known=" + VERSION);
        }
    }

    /** Returns the live lock table. */
    public LockTable table() {
        return table;
    }

    /** Returns the index of the last applied entry; 0 if there is none. */
    public long index() {
        return index;
    }

    /** Returns whether the entry that the log now has at the last applied index is the one that was applied. */
    public boolean isLast(Entry entry) {
        return entry.index() == index && entry.epoch() == epoch && hash(entry.text()) == lastText;
    }

    /** Returns whether enough entries have been applied since the last mark that a new mark is due. */
    public boolean wantsMark() {
        return sinceMark >= settings.snapshotEvery();
    }

    /** Removes and returns the snapshot that was taken at this participant's latest mark. */
    @Nullable
    public Snapshot takeSnapshot() {
        Snapshot taken = made;
        made = null;
        return taken;
    }

    /** Returns the digest at a mark; 0 if it is not known. */
    public long digestAt(long mark) {
        return digests.getOrDefault(mark, 0L);
    }

    /**
     * Applies the next entry, which must follow all applied ones.
     *
     * @throws UnreadableDataException if the entry was written by a later version of Locker or by another program;
     *     nothing was applied
     * @throws DivergedException if the digest in the entry differs from this replica's digest at the same mark
     */
    public AppliedEntry apply(Entry entry) {
        LogEntry read = LogEntryCodec.decode(entry.text());
        index = entry.index();
        lastText = hash(entry.text());
        sinceMark += 1 + entry.text().length() / CHARACTERS_AS_ONE;
        List<Event> events = new ArrayList<>();
        if (entry.epoch() > epoch) {
            epoch = entry.epoch();
            events.addAll(table.apply(entry.time(), new Command.RaiseTokens(entry.time()))
                    .events());
        }
        if (read.commands().isEmpty()) {
            events.addAll(table.apply(entry.time(), new Command.Tick()).events());
        }
        List<Reply> replies = new ArrayList<>(read.commands().size());
        for (Command command : read.commands()) {
            CommandResult step = table.apply(entry.time(), command);
            replies.add(step.reply());
            events.addAll(step.events());
        }
        read.digest()
                .ifPresent(digest -> checkDigest(digest.hash(), digests.getOrDefault(digest.index(), digest.hash())));
        if (read.mark() && sinceMark > settings.snapshotEvery() / 2) {
            mark(read.writer().equals(settings.writer()));
        }
        return new AppliedEntry(read, replies, events);
    }

    private void mark(boolean own) {
        sinceMark = 0;
        long digest = digest();
        digests.put(index, digest);
        while (digests.size() > MARKS_KEPT) {
            digests.pollFirstEntry();
        }
        made = own ? snapshot(digest) : null;
    }

    private Snapshot snapshot(long digest) {
        StringBuilder text = new StringBuilder(4096);
        text.append(MAGIC).append(' ').append(VERSION).append(' ').append(epoch);
        text.append(' ').append(Long.toHexString(lastText)).append(' ').append(Long.toHexString(digest));
        TableSnapshot.write(table, line -> text.append('\n').append(line));
        return new Snapshot(index, text.toString());
    }

    /** Returns a hash of all that a snapshot would say, but the digest. */
    private long digest() {
        return (((table.digest() * PRIME) ^ epoch) * PRIME) ^ lastText;
    }

    private void checkDigest(long said, long own) {
        if (said != own) {
            throw new DivergedException("This client's lock table differs from that of the other clients. said="
                    + Long.toHexString(said) + " own=" + Long.toHexString(own) + " index=" + index + " marks="
                    + digests.keySet());
        }
    }

    private static long hash(String text) {
        long hash = BASIS;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * PRIME;
        }
        return hash;
    }
}
