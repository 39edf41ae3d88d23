package io.locker.server.engine;

import io.locker.server.log.LogStateMachine;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.TableSnapshot;
import io.locker.statemachine.UnreadableDataException;
import io.locker.tableclient.ServiceMessageTranslator;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * This node's lock table after the entries up to an index, and its snapshots. A snapshot is a line with the version,
 * index and digest, followed by the lines of {@link TableSnapshot}. It is valid only if the index and the table read
 * from it match that digest.
 *
 * <p>The table starts at the time of the first entry, so that it is identical on all nodes.
 *
 * <p>A table restored from a back-up does not know the grants made after that back-up. The first line of its snapshot
 * marks it as restored until an entry raises its tokens.
 */
final class ReplicatedLockTable {
    private static final String MAGIC = "locker-server-snapshot 1 ";
    private static final String EMPTY = MAGIC + "empty";
    private static final String RESTORED = "restored";
    /** Matches an index that fits in a long. */
    private static final String NUMBER = "[0-9]{1,18}";

    private static final int CHUNK = 1 << 16;

    private @Nullable LockTable table;
    private @Nullable ServiceMessageTranslator translator;
    private long index;
    private boolean restored;

    /** Returns the table; an empty one before the first entry. */
    LockTable table() {
        LockTable present = table;
        return present != null ? present : new LockTable(0, ServerLimits.TABLE);
    }

    /** Returns the translator that builds client messages from the table. */
    ServiceMessageTranslator translator() {
        ServiceMessageTranslator present = translator;
        return present != null ? present : new ServiceMessageTranslator(table());
    }

    private void become(LockTable fresh) {
        table = fresh;
        translator = new ServiceMessageTranslator(fresh);
    }

    long index() {
        return index;
    }

    /** Advances to the entry at the given index, and returns the table to which its commands must be applied. */
    LockTable enter(long at, long time) {
        if (at <= index) {
            throw new IllegalStateException("The entry has already been applied. index=" + at + " applied=" + index);
        }
        index = at;
        LockTable present = table;
        if (present == null) {
            present = new LockTable(time, ServerLimits.TABLE);
            become(present);
        }
        return present;
    }

    /** Whether tokens have to be raised before anything is granted. */
    boolean isRestored() {
        return restored;
    }

    /** Sets whether tokens must be raised before anything is granted. */
    void restored(boolean was) {
        restored = was;
    }

    /** Captures the current state. */
    Image image() {
        return new Image(this);
    }

    /** A table at one moment. */
    static final class Image implements LogStateMachine.Image {
        private final long index;
        private final boolean restored;
        private final @Nullable TableSnapshot snapshot;
        private long bytes;

        private Image(ReplicatedLockTable served) {
            LockTable present = served.table;
            index = served.index;
            restored = served.restored;
            snapshot = present == null ? null : TableSnapshot.of(present);
        }

        /** Returns the size of the snapshot, once it has been written. */
        long bytes() {
            return bytes;
        }

        /**
         * Encodes the table twice, because the first line has the digest of all others. To keep them in between could
         * take more memory than the table.
         */
        @Override
        public void writeTo(OutputStream out) throws IOException {
            if (snapshot == null) {
                write(new StringBuilder(EMPTY + '\n'), out);
                return;
            }
            TableSnapshot.Digest digest = digest(Long.toString(index), restored);
            snapshot.write(digest);
            StringBuilder text = new StringBuilder(CHUNK + 1_024);
            text.append(MAGIC + index + ' ' + Long.toHexString(digest.value()) + mark(restored) + '\n');
            try {
                snapshot.write(line -> append(line, text, out));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            write(text, out);
        }

        private void append(String line, StringBuilder text, OutputStream out) {
            if (text.append(line).append('\n').length() >= CHUNK) {
                try {
                    write(text, out);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        /** Writes the text, and empties it. */
        private void write(StringBuilder text, OutputStream out) throws IOException {
            byte[] chunk = text.toString().getBytes(StandardCharsets.UTF_8);
            out.write(chunk);
            bytes += chunk.length;
            text.setLength(0);
        }
    }

    /**
     * Replaces the current state with a snapshot. The old table goes first, because the heap may not hold both.
     *
     * @throws UnreadableDataException if it is damaged, or a later version wrote it
     */
    void load(InputStream in) throws IOException {
        SnapshotLineReader lines = new SnapshotLineReader(in);
        try {
            load(lines);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void load(SnapshotLineReader lines) {
        String head = lines.hasNext() ? lines.next() : "";
        if (!head.startsWith(MAGIC)) {
            throw new UnreadableDataException(
                    "The snapshot was written by another version of Locker, or by another program.");
        }
        table = null;
        translator = null;
        index = 0;
        restored = false;
        if (head.equals(EMPTY) && !lines.hasNext()) {
            return;
        }
        String[] said = head.substring(MAGIC.length()).split(" ", -1);
        boolean marked = said.length == 3 && said[2].equals(RESTORED);
        if ((said.length != 2 && !marked) || !said[0].matches(NUMBER)) {
            throw new UnreadableDataException(
                    "The snapshot is damaged: its first line is invalid. head=\"" + head + '"');
        }
        TableSnapshot.Digest digest = digest(said[0], marked);
        LockTable read = TableSnapshot.read(lines, ServerLimits.TABLE, digest);
        String value = Long.toHexString(digest.value());
        if (!said[1].equals(value)) {
            throw new UnreadableDataException("The snapshot is damaged: its contents do not match its digest. head=\""
                    + head + "\" digest=" + value);
        }
        index = Long.parseLong(said[0]);
        restored = marked;
        become(read);
    }

    /** Starts a digest with the fields of the first line. */
    private static TableSnapshot.Digest digest(String index, boolean restored) {
        TableSnapshot.Digest digest = new TableSnapshot.Digest();
        digest.accept(index + mark(restored));
        return digest;
    }

    private static String mark(boolean restored) {
        return restored ? " " + RESTORED : "";
    }
}
